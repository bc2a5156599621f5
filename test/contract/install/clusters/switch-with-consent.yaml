# The user accepts the loss, with the code of the refusal.
args: --switch --set acceptLoss=change-5315b824
parts: [no-namespace-matches]
