apiVersion: v1
kind: Service
{{ include "holdfast.metadata" (list . "-nodes") }}
    app.kubernetes.io/component: node
spec:
  clusterIP: None
  # A node becomes ready only after the others have reached it by its name.
  publishNotReadyAddresses: true
  selector:
    {{- include "holdfast.nodeLabels" . | nindent 4 }}
  ports:
    - {name: client, port: 4501, targetPort: client, appProtocol: tcp}
    - {name: raft, port: 4601, targetPort: raft, appProtocol: tcp}
    - {name: http, port: 4701, targetPort: http, appProtocol: tcp}
---
apiVersion: v1
kind: Service
{{ include "holdfast.metadata" (list . "") }}
  {{- with .Values.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "holdfast.nodeLabels" . | nindent 4 }}
  ports:
    # Not grpc: a proxy that ends HTTP/2 passes no relay on.
    - {name: client, port: 4501, targetPort: client, appProtocol: tcp}
    {{- if .Values.service.http }}
    - {name: http, port: 4701, targetPort: http, appProtocol: tcp}
    {{- end }}
