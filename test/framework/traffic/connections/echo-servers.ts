/** An echo server on port 8080 of each node of a real cluster that the selector matches. The lab's Pods echo anyway. */
export function echoServers(app: string, nodeSelector: object = {}): string {
  return `
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: ${app} }
spec:
  selector: { matchLabels: { app: ${app} } }
  template:
    metadata: { labels: { app: ${app} } }
    spec:
      nodeSelector: ${JSON.stringify(nodeSelector)}
      terminationGracePeriodSeconds: 0
      containers:
        - name: echo
          image: docker.io/metallb-ts/speaker:next
          command: [node, -e, "net.createServer(socket => socket.on('error', () => {}).pipe(socket)).listen(8080)"]
          resources: { requests: { cpu: 100m } }
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1, timeoutSeconds: 5 }
---`
}
