# A problem from before does not fail the run.
args: --set speaker.logLevel=debug
parts: [own-release]
problems: [{ status: fail, part: bgp, code: sessionDown, summary: the session is down, services: [], nodes: [node1], routers: [tor] }]
