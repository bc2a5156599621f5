# A bundle of 0.1.0 has only a sentence, which is quoted whole.
base: controller-may-not-write-the-status
clues loggedErrors: null
clues complaints controller-0:
  - 'failed to update service: services "web" is forbidden: User "controller" cannot update resource "services/status"'
