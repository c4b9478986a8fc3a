#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Handles jobs until their queue is shut down. If the script fails, or a job outlasts the TTL, that job returns.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=holdfast.sh
source "$(dirname "$0")/holdfast.sh"

session=$(call sessions/open '{"ttl": "60s"}' | jq -r .session)
trap 'call sessions/close {} >/dev/null' EXIT

while true; do
  answer=$(call queue/get '{"name": "jobs", "create": {}, "deliver": true, "timeout": "20s"}' TIMED_OUT SHUT_DOWN)
  call sessions/keep-alive {} >/dev/null
  case $(jq -r .code <<<"$answer") in
    TIMED_OUT) continue ;;
    SHUT_DOWN) break ;;
  esac
  echo "done $(jq -c '.items[0].value' <<<"$answer")"
  call queue/ack "$(jq '{name: "jobs", ids: [.items[0].id]}' <<<"$answer")" >/dev/null
  call sessions/keep-alive {} >/dev/null
done
