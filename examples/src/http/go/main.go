// SPDX-License-Identifier: Apache-2.0

// Recipes for the HTTP API, without a dependency: go run . lock|worker
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
)

// lock counts its runs under a lock.
func lock(s Session) error {
	if err := s.Call("objects/open", Fields{"name": "runs", "parameters": Fields{"dict": Fields{}}}, nil); err != nil {
		return err
	}
	var grant struct{ Hold string }
	acquire := Fields{"name": "report", "create": Fields{}, "timeout": "forever"}
	if err := s.Call("lock/acquire", acquire, &grant); err != nil {
		return err
	}
	var entry struct{ Value int }
	if err := s.Call("dict/get", Fields{"name": "runs", "key": "report"}, &entry); err != nil {
		return err
	}
	// If the lock was lost, the guard refuses this write.
	put := Fields{"name": "runs", "key": "report", "value": entry.Value + 1, "guards": []string{grant.Hold}}
	if err := s.Call("dict/put", put, nil); err != nil {
		return err
	}
	fmt.Println("run", entry.Value+1)
	return s.Call("lock/release", Fields{"hold": grant.Hold}, nil)
}

// worker handles jobs until their queue is shut down. If the program fails, its job returns to the queue.
func worker(s Session) error {
	get := Fields{"name": "jobs", "create": Fields{}, "deliver": true, "timeout": "forever"}
	for {
		var got struct {
			Items []struct {
				ID    string
				Value json.RawMessage
			}
		}
		var refusal Refusal
		if err := s.Call("queue/get", get, &got); errors.As(err, &refusal) && refusal.Code == "SHUT_DOWN" {
			return nil
		} else if err != nil {
			return err
		}
		fmt.Printf("done %s\n", got.Items[0].Value)
		if err := s.Call("queue/ack", Fields{"name": "jobs", "ids": []string{got.Items[0].ID}}, nil); err != nil {
			return err
		}
	}
}

func main() {
	recipes := map[string]func(Session) error{"lock": lock, "worker": worker}
	if len(os.Args) != 2 || recipes[os.Args[1]] == nil {
		log.Fatal("name a recipe: lock or worker")
	}
	if err := WithSession(recipes[os.Args[1]]); err != nil {
		log.Fatal(err)
	}
}
