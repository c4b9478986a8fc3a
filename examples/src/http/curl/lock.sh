#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Counts its runs under a lock. The lease frees the lock if the script is killed.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=holdfast.sh
source "$(dirname "$0")/holdfast.sh"

call objects/open '{"name": "runs", "parameters": {"dict": {}}}' >/dev/null
hold=$(call lock/acquire '{"name": "report", "create": {}, "lease": "30s", "timeout": "60s"}' | jq .hold)
trap 'call lock/release "{\"hold\": $hold}" >/dev/null' EXIT

count=$(call dict/get '{"name": "runs", "key": "report"}' | jq '.value + 1')
# After the end of the lease, the guard refuses this write.
call dict/put '{"name": "runs", "key": "report", "value": '"$count"', "guards": ['"$hold"']}' >/dev/null
echo "run $count"
