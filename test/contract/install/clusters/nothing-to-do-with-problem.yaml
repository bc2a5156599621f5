# A run that changes nothing still shows what is broken.
args: --yes
parts: [own-release]
problems: [{ status: fail, part: bgp, code: sessionDown, summary: the session is down, services: [], nodes: [node1], routers: [tor] }]
