package community.cloudy.agent.alerts;

/** What the checks say of a subject that an alert was sent for, from best to worst. */
public enum Outcome {
  /** Its check ran and passed, perhaps with a warning. */
  PASSES,
  /** The owner removed it or turned it off. The alert ends, but nothing has recovered. */
  REMOVED,
  /** It still fails, or its state is unknown. The alert stays. */
  UNRESOLVED
}
