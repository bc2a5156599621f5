base: new-service
clues complaints controller-0:
  - 'failed to update service: services "web" is forbidden: User "controller" cannot update resource "services/status"'
