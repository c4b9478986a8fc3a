apiVersion: v1
kind: ConfigMap
{{ include "holdfast.metadata" (list . "") }}
  annotations:
    holdfast/cluster-version: {{ include "holdfast.heldVersion" . | default .Chart.Annotations.clusterVersion | quote }}
data:
  holdfast.yaml: |
    {{- include "holdfast.settings" . | nindent 4 }}
    nodes:
      {{- range until (int .Values.replicas) }}
      {{- $node := printf "%s-%d" (include "holdfast.name" $) . }}
      {{- $host := print $node "." (include "holdfast.nodeDomain" $) }}
      {{ $node }}:
        client: {listen: "0.0.0.0:4501", advertise: "{{ $host }}:4501"}
        raft: {listen: "0.0.0.0:4601", advertise: "{{ $host }}:4601"}
        http: {listen: "0.0.0.0:4701", advertise: "{{ $host }}:4701"}
        data: /var/lib/holdfast/data
      {{- end }}
---
apiVersion: v1
kind: ConfigMap
{{ include "holdfast.metadata" (list . "-bin") }}
data:
  {{- /* A checkout on Windows may have CRLF, which the shell does not accept. */}}
  {{- range list "holdfast" "holdfast-backup" }}
  {{ . }}: |
    {{- $.Files.Get (print "files/" .) | replace "\r" "" | trim | nindent 4 }}
  {{- end }}
