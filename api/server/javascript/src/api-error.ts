/** An API call has failed. */
export class ApiError extends Error {
  override readonly name = 'ApiError'

  constructor(
    message: string,
    /** The node's `error_type`, or Timeout, Unreachable, NotReady, BadRedirect or BadResponse. */
    readonly code: string,
    /** Whether the command may have taken effect. Always false for an operation that only reads. */
    readonly mayHaveRun: boolean,
  ) {
    super(message)
  }
}
