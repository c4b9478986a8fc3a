{{- $name := include "holdfast.name" . }}
{{- $labels := include "holdfast.nodeLabels" . | fromYaml }}
{{- $selector := dict "matchLabels" $labels | toJson }}
{{- $bundles := include "holdfast.caBundles" . | fromYaml }}
{{- $scheme := empty .Values.insecure | ternary "HTTPS" "HTTP" }}
{{- /* The checksum leaves out the list of nodes, so that growth restarts no member. */}}
{{- $checksum := print (include "holdfast.settings" .) (.Files.Get "files/holdfast") | sha256sum -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "holdfast.metadata" (list . "") }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # No node becomes ready alone. With OrderedReady, one failed pod would also keep the later ones from returning.
  podManagementPolicy: Parallel
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector: {{ $selector }}
  template:
    metadata:
      labels: {{ merge dict $labels (.Values.podLabels | default dict) | toJson }}
      annotations: {{ merge (dict "checksum/config" $checksum) (.Values.podAnnotations | default dict) | toJson }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      # The controller deletes a pod even if another one is not ready, so the node itself waits with its stop.
      terminationGracePeriodSeconds: {{ .Values.stopTimeoutSeconds | default 604800 | int }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm: {topologyKey: {{ . }}, labelSelector: {{ $selector }}}
            {{- end }}
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {{ $selector }}}
          {{- end }}
      containers:
        - name: holdfast
          {{- include "holdfast.container" . | nindent 10 }}
          {{- if .Values.maintenance }}
          command: {{ include "holdfast.idle" . }}
          {{- else }}
          command: [holdfast, node, --node, $(POD_NAME)]
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
            terminationGracePeriodSeconds: 30
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 30
          {{- end }}
          # An election must not remove all pods from the Service, so one failure is not enough.
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ $scheme }}}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 3
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: MEMORY_LIMIT_MIB, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
            - {name: MIN_READY_SECONDS, value: {{ int .Values.minReadySeconds | quote }}}
            - {name: HOLDFAST_JAVA_OPTS, value: {{ join " " .Values.javaOptions | quote }}}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: client, containerPort: 4501}
            - {name: raft, containerPort: 4601}
            - {name: http, containerPort: 4701}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/holdfast}
            - {name: tmp, mountPath: /tmp}
            - {name: bin, mountPath: /usr/local/bin, readOnly: true}
            - {name: config, mountPath: /etc/holdfast, readOnly: true}
            {{- if not .Values.insecure }}
            - {name: tls, mountPath: /tls/client, readOnly: true}
            - {name: raft-tls, mountPath: /tls/raft, readOnly: true}
            {{- end }}
            {{- range $port, $_ := $bundles }}
            - {name: {{ $port }}-ca, mountPath: /tls/{{ $port }}-ca, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: bin, configMap: {name: {{ $name }}-bin, defaultMode: 0555}}
        - {name: config, configMap: {name: {{ $name }}}}
        {{- if not .Values.insecure }}
        - {name: tls, secret: {secretName: {{ include "holdfast.tlsSecret" . }}, defaultMode: 0440}}
        - {name: raft-tls, secret: {secretName: {{ include "holdfast.raftSecret" . }}, defaultMode: 0440}}
        {{- end }}
        {{- range $port, $bundle := $bundles }}
        - {name: {{ $port }}-ca, configMap: {name: {{ quote $bundle }}}}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size }}}}
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
