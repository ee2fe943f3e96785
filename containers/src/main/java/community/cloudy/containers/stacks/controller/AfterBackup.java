package community.cloudy.containers.stacks.controller;

import community.cloudy.containers.stacks.Saving;
import java.util.Optional;

/**
 * An update's {@link Saving} as its controller needs it, with {@code work} to follow the backup.
 */
record AfterBackup(Saving saving, Runnable work) implements Saving {
  @Override
  public void before() {
    saving.before();
    work.run();
  }

  @Override
  public Optional<String> backup() {
    return saving.backup();
  }

  @Override
  public boolean putBack() {
    return saving.putBack();
  }

  @Override
  public boolean builds() {
    return saving.builds();
  }

  @Override
  public boolean isUrgent() {
    return saving.isUrgent();
  }

  @Override
  public void verify() {
    saving.verify();
  }

  @Override
  public void done() {
    saving.done();
  }
}
