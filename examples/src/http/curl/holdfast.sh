# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# call ROUTE JSON [CODE...] prints the answer. It repeats the request with one key, so that it takes effect once, and
# fails unless the answer is a success or has one of the codes. Needs curl 7.82 and jq.
call() {
  local key reply deadline=$((SECONDS + 60)) # a key lasts for two minutes
  key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
  while ((SECONDS < deadline)); do
    reply=$(curl -sS -m 30 -w '%{http_code}' "${HOLDFAST_URL:-http://127.0.0.1:4701}/v1/$1" --json "$2" \
      -H "Idempotency-Key: $key" ${session:+-H "Holdfast-Session: $session"}) || reply=000
    case ${reply: -3} in
      202) deadline=$((SECONDS + 60)) ;; # the request still waits
      000 | 429 | 502 | 503 | 504) sleep 1 ;;
      *)
        [[ $reply == *200 || " ${*:3} " == *" $(jq -r .code <<<"${reply%???}" || echo none) "* ]] || break
        printf '%s\n' "${reply%???}"
        return
        ;;
    esac
  done
  echo "$1 has failed with the status ${reply: -3}: ${reply%???}" >&2
  return 1
}
