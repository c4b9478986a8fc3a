# Three nodes on one Docker host. Programs on the host connect to 127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503, and
# other containers of this network to n1:4501,n2:4501,n3:4501.
# The consoles at 127.0.0.1:4701 to 4703 serve after `user add root --password` and `auth enable`; see
# docs/operations/install.md.
x-node: &node
  image: holdfast:latest
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 15s
  mem_limit: 2g
  ulimits:
    nofile: 65536

services:
  n1:
    <<: *node
    command: [node, --node, n1]
    ports: ["127.0.0.1:4501:4501", "127.0.0.1:4701:4701"]
    volumes: ["n1:/var/lib/holdfast", "./holdfast.yaml:/etc/holdfast/holdfast.yaml:ro"]
  n2:
    <<: *node
    command: [node, --node, n2]
    ports: ["127.0.0.1:4502:4501", "127.0.0.1:4702:4701"]
    volumes: ["n2:/var/lib/holdfast", "./holdfast.yaml:/etc/holdfast/holdfast.yaml:ro"]
  n3:
    <<: *node
    command: [node, --node, n3]
    ports: ["127.0.0.1:4503:4501", "127.0.0.1:4703:4701"]
    volumes: ["n3:/var/lib/holdfast", "./holdfast.yaml:/etc/holdfast/holdfast.yaml:ro"]

volumes:
  n1:
  n2:
  n3:
