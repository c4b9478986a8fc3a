// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"
)

const patience = time.Minute // a key lasts for two minutes

var client = http.Client{Timeout: 30 * time.Second}

// Fields is a JSON object.
type Fields map[string]any

// Refusal is an error that the cluster has answered.
type Refusal struct{ Code, Detail string }

func (r Refusal) Error() string { return r.Code + ": " + r.Detail }

// Session is the secret of a session. The empty one makes calls without a session.
type Session string

// WithSession runs a task in a session, whose end frees all that the task holds.
func WithSession(task func(Session) error) error {
	var opened struct{ Session Session }
	if err := Session("").Call("sessions/open", Fields{"ttl": "10s"}, &opened); err != nil {
		return err
	}
	session := opened.Session
	defer session.post("sessions/close", nil, nil) // if this fails, the TTL ends the session
	done := make(chan error)
	go func() { done <- task(session) }()
	for {
		select {
		case err := <-done:
			return err
		case <-time.After(2 * time.Second):
			// Keep-alives overlap, so that a node that hangs does not delay the next one.
			go session.post("sessions/keep-alive", nil, nil)
		}
	}
}

// Call repeats a request with one key until it has an outcome, so that it takes effect once. The answer may be nil.
func (s Session) Call(route string, fields Fields, answer any) error {
	body, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	key := make([]byte, 16)
	if _, err := rand.Read(key); err != nil {
		return err
	}
	var failure error
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); {
		switch status, text, err := s.post(route, key, body); {
		case err != nil:
			failure = err
			time.Sleep(time.Second)
		case status == 429, status >= 502:
			failure = fmt.Errorf("status %d: %s", status, text)
			time.Sleep(time.Second)
		case status == 202: // the request still waits
			deadline = time.Now().Add(patience)
		case status == 200:
			return json.Unmarshal(text, &answer)
		default:
			var refusal Refusal
			if json.Unmarshal(text, &refusal) != nil {
				return fmt.Errorf("status %d: %s", status, text)
			}
			return refusal
		}
	}
	return fmt.Errorf("the outcome of %s is unknown: %w", route, failure)
}

func (s Session) post(route string, key, body []byte) (int, []byte, error) {
	url := os.Getenv("HOLDFAST_URL")
	if url == "" {
		url = "http://127.0.0.1:4701"
	}
	request, err := http.NewRequest("POST", url+"/v1/"+route, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if key != nil {
		request.Header.Set("Idempotency-Key", fmt.Sprintf("%x", key))
	}
	if s != "" {
		request.Header.Set("Holdfast-Session", string(s))
	}
	response, err := client.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return response.StatusCode, text, err
}
