apiVersion: v2
name: holdfast
description: Locks, queues, dicts and other shared objects in a Raft cluster
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.25.0-0"
annotations:
  clusterVersion: "9"
  licenses: Apache-2.0
