base: router-forwards-to-the-service
probes viaRouters * answer: none
probes traced 6 fates 0 end: network
