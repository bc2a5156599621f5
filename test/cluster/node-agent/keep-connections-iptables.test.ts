/** The same scenario under another name, so that it can run alone with kube-proxy in iptables mode. */
import './keep-connections.test.ts'
