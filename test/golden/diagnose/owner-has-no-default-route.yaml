base: owner-without-the-api-server-still-answers
clues unrouted: { node2: 10.96.0.1 }
