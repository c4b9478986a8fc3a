{{- $name := include "holdfast.name" . }}
{{- $host := include "holdfast.clientHost" . }}
{{- range $suffix, $tls := dict "-tls" .Values.tls "-raft-tls" .Values.tls.raft }}
{{- if $tls.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "holdfast.metadata" (list $ $suffix) }}
spec:
  secretName: {{ $name }}{{ $suffix }}
  issuerRef: {{ toJson $tls.issuerRef }}
  commonName: {{ $name }}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, server auth, client auth]
  dnsNames:
    - "*.{{ include "holdfast.nodeDomain" $ }}"
    - {{ $name }}
    - {{ $name }}.{{ $.Release.Namespace }}
    - {{ $host }}
    - {{ $host }}.{{ $.Values.clusterDomain }}
    {{- range $tls.dnsNames }}
    - {{ quote . }}
    {{- end }}
    # The Raft port checks the name of each node. With all possible names, growth needs no new certificate.
    {{- range until 9 }}
    - {{ $name }}-{{ . }}
    {{- end }}
{{- end }}
{{- end }}
