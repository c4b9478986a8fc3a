# Configuration for compose.yaml. conf/holdfast.yaml explains all keys.
cluster: holdfast
insecure: true
logging: {format: json}
# With true, the ports 4701 to 4703 also offer all data (docs/http.md).
http-api: {enabled: false}
nodes:
  n1:
    client: {listen: 0.0.0.0:4501, advertise: n1:4501}
    raft: {listen: 0.0.0.0:4601, advertise: n1:4601}
    http: {listen: 0.0.0.0:4701, advertise: n1:4701}
    data: /var/lib/holdfast/data
  n2:
    client: {listen: 0.0.0.0:4501, advertise: n2:4501}
    raft: {listen: 0.0.0.0:4601, advertise: n2:4601}
    http: {listen: 0.0.0.0:4701, advertise: n2:4701}
    data: /var/lib/holdfast/data
  n3:
    client: {listen: 0.0.0.0:4501, advertise: n3:4501}
    raft: {listen: 0.0.0.0:4601, advertise: n3:4601}
    http: {listen: 0.0.0.0:4701, advertise: n3:4701}
    data: /var/lib/holdfast/data
