package community.cloudy.agent.api;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Query;
import community.cloudy.agent.api.call.Redaction;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Download;
import community.cloudy.agent.api.stream.EventStream;
import community.cloudy.agent.api.stream.StreamWriter;
import community.cloudy.agent.reload.RunningConfig;
import community.cloudy.agent.timing.Activity;
import community.cloudy.base.Message;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes requests off the server: who calls, may they, which route; and writes the answers. */
final class ApiHandler extends Handler.Abstract {
  /** Encoded once, because they are in every answer. */
  private static final List<HttpField> SAFETY =
      List.of(
          new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store"),
          new PreEncodedHttpField(
              "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'"),
          new PreEncodedHttpField("Cross-Origin-Resource-Policy", "same-origin"),
          new PreEncodedHttpField("Referrer-Policy", "no-referrer"),
          new PreEncodedHttpField("X-Content-Type-Options", "nosniff"),
          new PreEncodedHttpField("X-Frame-Options", "DENY"));

  private static final Logger log = LoggerFactory.getLogger(ApiHandler.class);
  private static final String ENCODING = "Content-Encoding";
  private static final String CHALLENGE = "Bearer realm=\"cloudy\"";

  private final Routes routes;
  private final RunningConfig running;
  private final HostGate gate;
  private final Optional<ContainerGate> containers;
  private final Callers callers;
  private final Admission admission;
  private final Audit audit;
  private final Preconditions preconditions;
  private final Repeats repeats;
  private final Outgoing outgoing = new Outgoing(Runtime.getRuntime().maxMemory() / 4);
  private final Incoming incoming = new Incoming(Runtime.getRuntime().maxMemory() / 8 * 3);
  private final Heap heap;
  private final Activity activity;

  /** Unpacking for many would keep the processor from what is short. */
  private final Semaphore unpacking = new Semaphore(16);

  ApiHandler(Node node, Routes routes, Supplier<SocketUsers> socketUsers) {

    this.routes = routes;
    running = node.running();
    activity = node.changes().activity();
    gate = new HostGate(node.config().api());
    containers =
        node.config().api().fromContainers()
            ? Optional.empty()
            : Optional.of(new ContainerGate(ContainerGate::ofThisMachine));
    callers = new Callers(node, socketUsers);
    admission = new Admission(node.config());
    audit = new Audit(node.people().audit(), node.clock().running());
    preconditions = new Preconditions(routes);
    repeats = new Repeats(node.clock().running());
    heap = Heap.own(node.clock().running());
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    // A caller who waits for a change is idle on purpose.
    request.addIdleTimeoutListener(timeout -> false);
    CompletableFuture<Answer> answer;
    try {
      answer = answer(request);
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    var unused =
        answer
            .exceptionally(failure -> refusal(request, failure))
            .thenAccept(found -> send(found, request, response, callback))
            .whenComplete(
                (sent, failure) -> {
                  if (failure != null) {
                    callback.failed(failure);
                  }
                });
    return true;
  }

  private CompletableFuture<Answer> answer(Request request) {
    if (running.mustRestart()) {
      throw new ApiException(ProblemCode.BUSY, Message.of("node-starting"));
    }
    Caller caller = callers.of(request);
    caller.address().ifPresent(from -> containers.ifPresent(refuse -> refuse.check(from)));
    if (!caller.viaSocket()) {
      // Without the header the server would fill in its own address.
      boolean named = request.getHeaders().contains(HttpHeader.HOST);
      gate.check(named ? request.getHttpURI().getHost() : null);
    }
    String path = Objects.requireNonNullElse(request.getHttpURI().getCanonicalPath(), "");
    Optional<Reply> page = page(request, path);
    if (page.isPresent()) {
      return CompletableFuture.completedFuture(page.get());
    }
    Routes.Found found = routes.find(request.getMethod(), path);
    Query query = new Query(parameters(request), found.route().parameters());
    try {
      caller = callers.at(found.route(), caller, request);
      admission.check(found.route(), caller, request.getHeaders());
    } catch (ApiException e) {
      audit.refused(found, caller, e);
      throw e;
    }
    if (found.route().role().isPresent() && heap.isShort()) {
      throw new ApiException(ProblemCode.BUSY, Message.of("node-short-of-memory"));
    }
    if (found.route().changes()) {
      return change(request, caller, found, query);
    }
    boolean gzip = request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING, "gzip");
    Call call = call(request, caller, found.path(), query, new Body(new byte[0]));
    CompletableFuture<Answer> pending = answer(found, call);
    boolean waits = query.all().containsKey("wait");
    return (waits ? ClientDisconnect.watch(request, pending, call.gone()) : pending)
        .thenApply(answer -> preconditions.unlessKnown(answer, request.getHeaders()))
        .thenApply(answer -> gzip ? Compression.of(path, answer) : answer);
  }

  private Optional<Reply> page(Request request, String path) {
    boolean reads = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    boolean isBrowser = request.getHeaders().contains(HttpHeader.ACCEPT, "text/html");
    return reads
        ? Dashboard.find(path, request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING, "gzip"))
            .or(() -> isBrowser && !routes.has(path) ? Dashboard.redirect(path) : Optional.empty())
        : Optional.empty();
  }

  /** Reads the body if there is room for it, which it keeps until its job has ended. */
  private CompletableFuture<Answer> change(
      Request request, Caller caller, Routes.Found found, Query query) {
    int most = found.route().most();
    Optional<Runnable> release = incoming.admit(caller, RequestBody.length(request, most));
    if (release.isEmpty()) {
      ApiException busy = new ApiException(ProblemCode.BUSY, Message.of("too-many-large-requests"));
      return RequestBody.skip(request).thenCompose(done -> CompletableFuture.failedFuture(busy));
    }
    return RequestBody.read(request, most)
        .thenCompose(content -> change(request, caller, found, query, content))
        .whenComplete(
            (answer, failure) -> {
              activity.changed();
              var unused =
                  end(Optional.ofNullable(answer))
                      .orElse(CompletableFuture.completedFuture(Optional.empty()))
                      .whenComplete((problem, broken) -> release.get().run());
            });
  }

  private static Optional<CompletableFuture<Optional<Problem>>> end(Optional<Answer> answer) {
    return answer.flatMap(sent -> sent instanceof Reply reply ? reply.end() : Optional.empty());
  }

  private CompletableFuture<Answer> change(
      Request request, Caller caller, Routes.Found found, Query query, byte[] content) {
    String path = request.getHttpURI().getCanonicalPath();
    if (content.length == 0 && found.route().needsContent()) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("request-empty"));
    }
    String key = request.getHeaders().get(Repeats.HEADER);
    Call call = call(request, caller, found.path(), query, new Body(content));
    Supplier<CompletableFuture<Answer>> work =
        () ->
            preconditions
                .check(call, path, request.getHeaders())
                .thenCompose(met -> answer(found, call));
    return key == null || caller.person().isEmpty()
        ? work.get()
        : repeats.once(caller, found.route(), path, key, content, work);
  }

  private CompletableFuture<Answer> answer(Routes.Found found, Call call) {
    return CompletableFuture.completedFuture(call)
        .thenCompose(asked -> found.route().endpoint().answer(asked))
        .<Answer>thenApply(Redaction.of(call.caller())::answer)
        .whenComplete((answer, failure) -> note(found, call, Optional.ofNullable(answer), failure));
  }

  /** Notes how a change went; of one that goes on after the answer, when it has come to its end. */
  private void note(
      Routes.Found found, Call call, Optional<Answer> answer, @Nullable Throwable failure) {
    Optional<CompletableFuture<Optional<Problem>>> end = end(answer);
    if (end.isPresent()) {
      var unused =
          end.get()
              .whenComplete(
                  (problem, broken) ->
                      audit.ended(
                          found,
                          call.caller(),
                          call.body(),
                          answer,
                          broken == null ? problem : Optional.of(ApiException.problemOf(broken))));
      return;
    }
    audit.ended(
        found,
        call.caller(),
        call.body(),
        answer,
        Optional.ofNullable(failure).map(ApiException::problemOf));
  }

  private static Call call(
      Request request, Caller caller, Map<String, String> path, Query query, Body body) {
    HttpFields headers = request.getHeaders();
    return new Call(
        caller,
        path,
        query,
        body,
        Optional.ofNullable(headers.get(HttpHeader.IF_NONE_MATCH)),
        !request.getMethod().equals("HEAD") && EventStream.isWanted(headers),
        Optional.ofNullable(headers.get("Last-Event-ID")),
        Optional.ofNullable(headers.get(HttpHeader.ACCEPT_LANGUAGE)),
        Call.Rest.of(
            Objects.toString(headers.get(HttpHeader.RANGE), ""),
            Objects.toString(headers.get(HttpHeader.IF_RANGE), "")),
        new CompletableFuture<>());
  }

  private static Map<String, List<String>> parameters(Request request) {
    Map<String, List<String>> values = new LinkedHashMap<>();
    try {
      for (Fields.Field field : Request.extractQueryParameters(request)) {
        values.put(field.getName(), field.getValues());
      }
    } catch (RuntimeException e) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("query-badly-encoded"));
    }
    return values;
  }

  private static Reply refusal(Request request, Throwable failure) {
    if (failure instanceof Routes.MethodNotAllowed refused) {
      return refused.reply();
    }
    Problem problem = ApiException.problemOf(failure);
    if (problem.code() == ProblemCode.FAILED) {
      log.error(
          "Request failed method={} path={}",
          request.getMethod(),
          request.getHttpURI().getPath(),
          failure);
    }
    Reply reply = problem.reply();
    return reply.status() == 401 ? reply.with("WWW-Authenticate", CHALLENGE) : reply;
  }

  private void send(Answer answer, Request request, Response response, Callback callback) {
    if (answer instanceof EventStream stream) {
      Caller caller = callers.of(request);
      safetyHeaders(response.getHeaders());
      stream.open(request, response, callback, () -> callers.isStillKnown(caller, request));
    } else if (answer instanceof Download download) {
      safetyHeaders(response.getHeaders());
      download.open(request, response, callback);
    } else if (answer instanceof Reply reply) {
      Optional<Callback> done = outgoing.admit(reply, callback);
      if (done.isEmpty() && request.getMethod().equals("GET")) {
        write(refusal(request, Outgoing.full()), response, callback);
      } else if (isReadable(reply, request.getHeaders())) {
        write(reply, response, done.orElse(callback));
      } else {
        writeUnpacked(reply, request, response, done.orElse(callback));
      }
    }
  }

  private static boolean isReadable(Reply reply, HttpFields headers) {
    return !reply.headers().containsKey(ENCODING)
        || reply.status() == 304
        || headers.contains(HttpHeader.ACCEPT_ENCODING, "gzip");
  }

  private void writeUnpacked(Reply reply, Request request, Response response, Callback callback) {
    if (!unpacking.tryAcquire()) {
      ApiException busy = new ApiException(ProblemCode.BUSY, Message.of("too-many-long-lists"));
      write(refusal(request, busy), response, callback);
      return;
    }
    putHeaders(reply, response);
    response.getHeaders().remove(ENCODING);
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, Unpacked.length(reply.body()));
    Unpacked source = new Unpacked(reply.body());
    new StreamWriter(
            source,
            () -> true,
            request.getConnectionMetaData().getConnection().getEndPoint(),
            response,
            Callback.from(
                () -> {
                  source.over();
                  unpacking.release();
                },
                callback))
        .iterate();
  }

  static void write(Reply reply, Response response, Callback callback) {
    putHeaders(reply, response);
    Callback done = reply.after().map(after -> Callback.from(callback, after)).orElse(callback);
    response.write(true, ByteBuffer.wrap(reply.body().array()), done);
  }

  private static void putHeaders(Reply reply, Response response) {
    response.setStatus(reply.status());
    HttpFields.Mutable headers = response.getHeaders();
    safetyHeaders(headers);
    reply
        .headers()
        .forEach(
            (name, value) -> {
              headers.remove(name);
              value.lines().forEach(line -> headers.add(name, line));
            });
    if (reply.status() != 304) {
      headers.put(HttpHeader.CONTENT_TYPE, reply.contentType());
      headers.put(HttpHeader.CONTENT_LENGTH, reply.body().length());
    }
  }

  private static void safetyHeaders(HttpFields.Mutable headers) {
    SAFETY.forEach(headers::put);
  }
}
