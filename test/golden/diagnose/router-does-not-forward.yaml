base: router-forwards-to-the-service
probes viaRouters * answer: none
