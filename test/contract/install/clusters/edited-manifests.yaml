# What is kept gets no line, and the value of an annotation is not printed.
args: --switch
parts: [former]
edits:
  Deployment controller:
    - { op: add, path: /metadata/annotations, value: { example.com/token: secret } }
    - { op: add, path: /spec/template/spec/hostNetwork, value: true }
    - { op: add, path: /spec/template/spec/securityContext, value: { runAsUser: 1234 } }
    - { op: replace, path: /spec/template/spec/containers/0/args, value: [--port=7000] }
  DaemonSet speaker:
    - { op: add, path: /spec/template/metadata/annotations, value: { example.com/team: network } }
    - { op: add, path: /spec/template/spec/initContainers, value: [{ name: wait-for-uplink, image: busybox }] }
    - { op: add, path: /spec/template/spec/hostAliases, value: [{ ip: 192.0.2.1, hostnames: [api] }] }
    - { op: add, path: /spec/template/spec/containers/0/livenessProbe, value: { timeoutSeconds: 17 } }
    - { op: add, path: /spec/template/spec/containers/0/securityContext, value: { capabilities: { add: [NET_RAW, SYS_NICE] } } }
