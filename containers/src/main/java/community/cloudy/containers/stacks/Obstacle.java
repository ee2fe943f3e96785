package community.cloudy.containers.stacks;

/**
 * Why a stack would not be the same on another node.
 *
 * @param reason a sentence
 * @param fatal whether it cannot run there at all
 */
public record Obstacle(String reason, boolean fatal) {}
