package community.cloudy.agent.released;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An object or class of another package, with its private members. The readers and writers of
 * stored files are not public, and only they can show what a rewrite keeps.
 */
record Internal(Class<?> type, Object object) {
  static Internal of(Object object) {
    return new Internal(object.getClass(), object);
  }

  /** Returns a class, by its name below {@code community.cloudy}. */
  static Internal named(String name) throws ClassNotFoundException {
    return new Internal(Class.forName("community.cloudy." + name), null);
  }

  Internal create(Object... arguments) throws ReflectiveOperationException {
    Constructor<?> constructor = fitting(Stream.of(type.getDeclaredConstructors()), arguments);
    return of(constructor.newInstance(arguments));
  }

  Object call(String name, Object... arguments) throws ReflectiveOperationException {
    Stream<Method> named =
        Stream.of(type.getDeclaredMethods()).filter(it -> it.getName().equals(name));
    return fitting(named, arguments).invoke(object, arguments);
  }

  private <T extends Executable> T fitting(Stream<T> candidates, Object[] arguments)
      throws NoSuchMethodException {
    T found =
        candidates
            .filter(it -> it.getParameterCount() == arguments.length)
            .filter(
                it ->
                    IntStream.range(0, arguments.length)
                        .allMatch(i -> it.getParameterTypes()[i].isInstance(arguments[i])))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(type.getName()));
    found.setAccessible(true);
    return found;
  }

  Object get(String field) throws ReflectiveOperationException {
    return field(field).get(object);
  }

  void set(String field, Object value) throws ReflectiveOperationException {
    field(field).set(object, value);
  }

  private Field field(String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
