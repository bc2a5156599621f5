base: frr-k8s-is-silent-and-the-router-refuses
answers views * sessions 0 address: 192.168.10.13
clues routerTests * routers 0 address: 192.168.10.13
