apiVersion: v2
name: holdfast
description: Locks, queues, dicts and other shared objects in a Raft cluster
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
annotations:
  clusterVersion: "9"
  licenses: Apache-2.0
