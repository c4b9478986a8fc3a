// SPDX-License-Identifier: Apache-2.0

// Uses the package that openapi-generator writes to the folder holdfast.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"reflect"

	hf "client/holdfast"
)

func ok[T any](answer T, _ *http.Response, err error) T {
	if err != nil {
		log.Panicf("%#v", err)
	}
	return answer
}

func code[T any](_ T, _ *http.Response, err error) string {
	return err.(*hf.GenericOpenAPIError).Model().(hf.Error).Code
}

func expect(actual, expected any) {
	if !reflect.DeepEqual(actual, expected) {
		log.Panicf("got %#v, expected %#v", actual, expected)
	}
}

func main() {
	config := hf.NewConfiguration()
	config.Servers = hf.ServerConfigurations{{URL: os.Getenv("HOLDFAST_URL")}}
	api, ctx, text := hf.NewAPIClient(config), context.Background(), hf.PtrString

	open := hf.SessionsOpenRequest{Ttl: text("60s")}
	session := ok(api.SessionsAPI.SessionsOpen(ctx).SessionsOpenRequest(open).Execute()).Session
	lock := hf.LockAcquireRequest{Name: text("go/lock"), Create: &hf.LockParameters{}}
	acquire := api.LockAPI.LockAcquire(ctx).HoldfastSession(session).LockAcquireRequest(lock)
	hold := ok(acquire.IdempotencyKey("go-1").Execute()).GetHold()
	expect(ok(acquire.IdempotencyKey("go-1").Execute()).GetHold(), hold)
	expect(code(acquire.Execute()), "TIMED_OUT")

	name := text("go/dict")
	put := hf.DictPutRequest{Name: name, Create: &hf.DictParameters{}, Key: "k", Guards: []string{hold}}
	get := api.DictAPI.DictGet(ctx).DictGetRequest(hf.DictGetRequest{Name: name, Key: "k"})
	for _, put.Value = range []any{"text", 2.5, false, map[string]any{"list": []any{1.0, nil}}} {
		ok(api.DictAPI.DictPut(ctx).DictPutRequest(put).Execute())
		expect(ok(get.Execute()).Value, put.Value)
	}

	// A wait that continues must not look like a grant.
	lock.Timeout = text("forever")
	wait := acquire.LockAcquireRequest(lock).IdempotencyKey("go-2")
	_, response, err := wait.Prefer("wait=1").Execute()
	expect(response.StatusCode, 202)
	expect(err != nil, true)
	release := hf.LockReleaseRequest{Hold: hold}
	ok(api.LockAPI.LockRelease(ctx).HoldfastSession(session).LockReleaseRequest(release).Execute())
	expect(ok(wait.Execute()).HasHold(), true)
	expect(code(api.DictAPI.DictPut(ctx).DictPutRequest(put).Execute()), "STALE_TOKEN")
}
