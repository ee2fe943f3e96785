package community.cloudy.containers.apps;

import community.cloudy.base.Message;

/**
 * One thing wrong with an app's file or with what a person filled in.
 *
 * @param place a file, or a field of the form
 * @param line from 1; 0 where lines mean nothing
 * @param column from 1; 0 where columns mean nothing
 * @param what what is wrong and what to do about it
 */
public record AppProblem(String place, int line, int column, Message what) {

  Message placed() {
    return Message.of("part-labelled", line == 0 ? place : place + ":" + line + ":" + column, what);
  }

  @Override
  public String toString() {
    return placed().toString();
  }
}
