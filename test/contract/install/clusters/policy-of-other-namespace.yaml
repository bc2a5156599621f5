# Only the namespace default can be asked, so its refusal is no proof.
args: --addresses 192.0.2.240/29
parts: [node, chart-with-pool]
admission: { refusal: the host network is allowed only in metallb-system }
