# Configuration of a Holdfast cluster. All nodes read the same file; `holdfast node --node n1` selects the node.
# This file describes a trial cluster of three nodes on one machine: `bin/holdfast up`.
#
# Write durations as 500ms, 10s, 1m30s or 1h, and sizes in bytes or as 64KiB, 64MiB or 1GiB.
# Values may contain ${NAME}, and paths ~ and $node: docs/operations/input.md. `holdfast config check` shows the result.
# A key that is commented out shows its default.

# Name of the cluster. Nodes of different clusters refuse each other.
cluster: holdfast

# Nodes by name (letters, digits, '-' and '_'). Use an odd number: three nodes survive the loss of one, five the loss of
# two. Each node listens on its own addresses.
#   client  address for clients and the command line
#   raft    address for the other nodes
#   http    address of the console, /health/live, /health/ready and /metrics
#   data    folder for the log, the state and the snapshots; a relative path starts at the folder of this file
#   routes  optional: the addresses at which single other nodes reach this one, for example
#           {n2: {client: 10.0.2.1:4501, raft: 10.0.2.1:4601}}
# If others reach a port at another address, write {listen: 0.0.0.0:4501, advertise: n1.example.org:14501}.
# This list forms a new cluster. Afterwards, only `holdfast member` changes the members and their addresses.
# A node that lost its data folder does not rejoin by itself. Start it, and run `holdfast member replace n1`.
nodes:
  n1: {client: 127.0.0.1:4501, raft: 127.0.0.1:4601, http: 127.0.0.1:4701, data: ../data/n1}
  n2: {client: 127.0.0.1:4502, raft: 127.0.0.1:4602, http: 127.0.0.1:4702, data: ../data/n2}
  n3: {client: 127.0.0.1:4503, raft: 127.0.0.1:4603, http: 127.0.0.1:4703, data: ../data/n3}

# TLS of the ports client, raft and http; see docs/operations/security.md. `holdfast tls init` creates certificates for a
# trial, and prints this key. Each port has these keys, with PEM files; $node in a path is the name of the node:
#   certificate, key      the certificate of the port, and its key; both may name one file, also in PKCS #12
#   key-password-file     optional: a file with the password of an encrypted key
#   ca                    the CAs of callers and of other nodes
#   crl                   optional: revocation lists
#   client-certificates   none (the default), optional or required; the raft port always requires them

# Allows addresses that other machines can reach for ports without TLS. Any program on the network can then read the
# traffic, and act as a node.
#insecure: false

# HTTP API for objects, below /v1/ at the http address; see docs/http.md. It has these keys:
#   enabled  true or false; by default, it is on only if that address is a loopback address
#   hosts    without authentication: the names by which callers reach it, such as that of a load balancer, with commas
http-api:

# Log of administrative actions and of refused requests. `folder` sets its place; by default it is audit in the data
# folder.
audit:
  # Size at which a file is rotated.
  #file-bytes: 10MiB
  # Number of files that are kept of each of the three logs, and of each user that exceeds its share of a log.
  #files: 5

# Sessions of clients. The end of a session releases everything that it owns.
sessions:
  # Time without a keep-alive after which a session expires, if its client requests no TTL. The Java client requests 10s
  # by default, and none with ttl(Duration.ZERO).
  #ttl: 10s
  # Range of the TTLs that clients may request.
  #min-ttl: 2s
  #max-ttl: 5m
  # Time in which a client must reconnect after its connection has closed, or its session expires. Less than ttl.
  #grace: 2s
  # Lets idle clients with ephemeral entries or registrations send as few keep-alives as those that hold nothing. Such
  # an entry then outlives a failed client by up to a third of its TTL more (at most 5s), and a registration notices
  # within a minute instead of a second that another client has removed its entry.
  #rest-with-entries: false
  # Lets Java clients use plain frames, which cost less than gRPC. Set it to false if a firewall passes the start of
  # HTTP/2 on, but blocks other bytes after it.
  #plain-frames: true

# Limits that protect the memory of a node.
limits:
  # Maximum size of a value, at most 1MiB. The cluster refuses larger values.
  #value-bytes: 1MiB
  # Commands of one session without a result, at most 8192. Clients receive this limit and pace their calls. A command
  # that waits, for example for a lock, stops counting when the leader reports it as parked.
  #in-flight: 4096
  # Size of the requests that a node buffers before it stops reading from its clients. Many small values use ten times
  # their size on the heap.
  #queued-bytes: 16MiB
  # Size of the unread results that a node buffers for all its clients, at least 16MiB. Above it, the node ends the
  # stream with the most unread results; that client reconnects and receives them then. One client may have 16MiB of
  # unread results, and its requests wait while it has 4MiB.
  #unsent-bytes: 64MiB
  # The following limits are counts. The node refuses a request above a limit, and the refusal names the key. /metrics
  # shows each limit, its use and its refusals (holdfast_limit, holdfast_limit_used, holdfast_limit_refused_total).
  # docs/sizing.md explains when to raise them.
  #
  # Open sessions of the cluster, 1 to 1000000. Clients can always resume existing sessions. Each session needs a few
  # rows in the state and a lease in the leader's memory, and a new leader reads all sessions before it serves.
  #sessions: 20000
  # Open session streams of a node, from the value of sessions to 2000000. The default is twice that value, because a
  # session that reconnects briefly has two streams. Each needs a socket and some kilobytes of memory. TCP connections
  # have the same limit, or a lower one if the process has fewer file descriptors (ulimit -n).
  #connections: 40000
  # Streams without a first message (Hello, or a keep-alive on its own stream), 16 to 100000. The node ends the oldest
  # stream above the limit, and each one after 5 s, so that a program that only connects cannot block clients.
  #unopened-connections: 1024
  # Stale reads that a node has not finished sending, 1 to 1024. Each may hold an answer of about 1 MiB in memory.
  #stale-reads: 64
  # Hashes of the state that a node computes at the same time, 1 to 16; as many again wait. Each reads the whole state.
  #state-hashes: 2
  # Open watches of a node, 1 to 1000000. Each needs some kilobytes of memory, however slowly its client reads.
  #watches: 20000
  # Limits of one IP address or user; 0 for none. A Java client has one session and two connections, and one more
  # connection to each node for stale reads. Its connection for keep-alives does not count for its user.
  #connections-per-address: 0
  #connections-per-user: 0
  #sessions-per-address: 0
  #sessions-per-user: 0
  #watches-per-user: 0
  # Commands and queries of one session in a second; 0 for no limit. Releases and cancellations are never refused.
  #requests-per-second: 0

# Replication of the log.
raft:
  # Range of the time without a message from the leader after which a follower starts an election. Shorter times detect
  # a failed leader sooner, and depose a busy leader more often. A leader that does not respond is deposed after
  # the mean of both. A leader whose disk makes no progress for election-max resigns.
  #election-min: 500ms
  #election-max: 1s
  # Log entries that the leader replicates or applies at a time. It uses more than two only while entries are full, or
  # if a round trip between nodes takes 10 ms or more. Then it uses twice as many for small entries.
  #entries-in-flight: 4
  # Maximum size of a log entry, at most 1MiB. Commands that arrive while entries are in flight form the next entry.
  #entry-bytes: 1MiB

# Snapshots. A node purges the log before its snapshot. A follower that is far behind receives a snapshot instead.
snapshots:
  # Size of the applied entries after which a node takes a snapshot.
  #log-bytes: 64MiB
  # Number of applied entries after which it takes one.
  #log-entries: 50000
  # Time after which it takes one, if it has applied any entry.
  #interval: 10m
  # Time spent on applying entries after which a node writes a snapshot for its own restart, at most every 3 s. This
  # snapshot purges no log.
  #apply-time: 250ms

# Free space on the file system of the data folder.
disk:
  # Below this, the cluster refuses commands that make the state grow. Releasing and deleting still work.
  #low: 512MiB
  # Below this, the node stops before the disk is full.
  #critical: 128MiB

# Highest cluster version that the nodes agree to. Keep it at the present version during an upgrade, so that you can
# return to the old release.
#max-version: 5

# Metrics for single queues. By default there are none. For example, `queues: jobs/` adds them for the queues among the
# first 1,000 objects whose names begin with jobs/.
metrics:

# Log of a node. SIGHUP reloads these keys.
logging:
  # Format of each line: text or json.
  #format: text
  # Levels by package or class, for example {io.holdfast: debug, org.apache.ratis: info}.
  #levels: {}
