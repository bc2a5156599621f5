# Neither the network between the nodes nor the API server is blamed.
base: owner-does-not-reach-the-api-server
clues loggedErrors: null
clues slowApiServerMs: 3500
