# The registry lacks the images, and no Pod is replaced.
args: --switch
parts: [former-release, chart]
pullFailure: { reason: ErrImagePull, message: manifest unknown }
