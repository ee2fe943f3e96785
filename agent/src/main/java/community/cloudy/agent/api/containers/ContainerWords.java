package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.document.Document;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.engine.Stats;
import community.cloudy.services.spi.json.Doc;

/** What the API's document says of containers. */
public final class ContainerWords {
  private ContainerWords() {}

  public static void describe(Document api) {
    api.tells(
            "containers",
            "Lists the containers, stopped ones too.",
            ContainersEndpoint.Containers.class)
        .asks(ContainersEndpoint.Asked.class);
    api.does(
            "runContainer",
            "Makes a container and starts it, under this node's policy.",
            RunEndpoint.Run.class)
        .asks(RunBody.class)
        .more(
            "Its image is got first if it is not here. The policy judges what is asked and what the"
                + " engine made of it; what it refuses is removed.");
    api.tells("container", "Tells all of one container.", ContainerDetailJson.class);
    api.tells("removeContainer", "Removes a container.", EngineEndpoint.Removed.class)
        .asks(ContainersEndpoint.ContainerRemove.class);
    api.tells("startContainer", "Starts a container.", ContainerDetailJson.class)
        .asks(Doc.Nothing.class);
    api.tells("stopContainer", "Stops a container.", ContainerDetailJson.class)
        .asks(ContainersEndpoint.ContainerStop.class);
    api.tells("restartContainer", "Stops a container, and starts it.", ContainerDetailJson.class)
        .asks(ContainersEndpoint.ContainerStop.class);
    api.tells("killContainer", "Sends a container a signal.", ContainerDetailJson.class)
        .asks(ContainersEndpoint.ContainerKill.class);
    api.tells("pauseContainer", "Freezes a container.", ContainerDetailJson.class)
        .asks(Doc.Nothing.class);
    api.tells("unpauseContainer", "Lets a frozen container go on.", ContainerDetailJson.class)
        .asks(Doc.Nothing.class);
    api.tells("renameContainer", "Gives a container another name.", ContainerDetailJson.class)
        .asks(ContainersEndpoint.ContainerRename.class);
    api.tells("execInContainer", "Runs a command in a container, to its end.", ExecResult.class)
        .asks(ContainersEndpoint.ContainerExec.class);
    api.tells(
        "containerTop",
        "Lists the processes of a container.",
        ContainersEndpoint.ProcessTableJson.class);
    api.tells("containerLogs", "Tells what a container has written.", ContainerStreams.Lines.class)
        .asks(ContainerStreams.LogAsked.class)
        .streams()
        .more(
            "As server-sent events, goes on with what is written, also when the container is"
                + " started again: events of type line, and end with the reason.");
    api.tells("containerStats", "Tells what a container uses.", Stats.class)
        .streams()
        .more("As server-sent events, tells it about each second.");
    api.tells("images", "Lists the images that are here.", ImagesEndpoint.Images.class);
    api.does("pullImage", "Gets an image from its registry.", ImagesEndpoint.ImageJson.class)
        .asks(ImagesEndpoint.ImagePull.class);
    api.tells(
            "removeImage",
            "Takes a name away from an image, and the image if it was the last.",
            EngineEndpoint.Removed.class)
        .asks(ImagesEndpoint.ImageRemove.class);
    api.does(
            "pruneImages",
            "Removes images from registries that nothing uses; never a volume.",
            ImagesEndpoint.PrunedJson.class)
        .asks(ImagesEndpoint.ImagePrune.class);
    api.tells("volumes", "Lists the volumes.", EngineEndpoint.Volumes.class);
    api.tells(
        "removeVolume", "Removes a volume with all that is in it.", EngineEndpoint.Removed.class);
    api.tells(
        "networks", "Lists the networks of containers.", EngineEndpoint.ContainerNetworks.class);
    api.tells(
        "removeNetwork",
        "Removes a network that no container is in.",
        EngineEndpoint.Removed.class);
    api.tells("engine", "Tells how the container engine is.", EngineEndpoint.Engine.class);
    api.tells(
            "engineUsage",
            "Tells what fills the engine's disk, in bytes.",
            EngineEndpoint.EngineUsage.class)
        .more("The engine takes long to add it up.");
    api.sends("engineStats", "Tells what the running containers use.", "text/event-stream")
        .more(
            "A stream of server-sent events `stats`, each about one container, about every"
                + " second.");
    api.tells(
            "adoptContainer", "Takes over a container that others made.", ContainerDetailJson.class)
        .asks(Doc.Nothing.class)
        .more(
            "It is not touched. From now on it is kept as it is, up or down, also over a power cut,"
                + " until it is started or stopped here.");
  }
}
