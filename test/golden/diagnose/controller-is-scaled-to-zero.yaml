base: new-service
cluster pods controller-0: null
clues scaledToZero: controller
