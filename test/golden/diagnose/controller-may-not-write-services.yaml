base: new-service
clues denied controller: { account: metallb-system/controller, rights: [update services/status] }
