# kubectl can log in, and metallbctl cannot.
args: --addresses 192.0.2.240/29
parts: [node, chart-with-pool]
statusFailure: |-
  { "error": { "reason": "unreachable" } }
  metallbctl status: users[0].user.auth-provider: is not supported, use exec
