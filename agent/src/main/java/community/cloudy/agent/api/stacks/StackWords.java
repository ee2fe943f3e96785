package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.document.Document;

/** What the API's document says of Compose projects. */
public final class StackWords {
  private StackWords() {}

  public static void describe(Document api) {
    api.tells(
        "stacks", "Lists the stacks, those that others made too.", StacksEndpoint.StackList.class);
    api.does(
            "createStack",
            "Makes a stack of a Compose file and brings it up.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackCreate.class);
    api.tells("stack", "Tells how a stack is.", StackJson.class);
    api.does("putStack", "Changes a stack's files and applies them.", StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackPut.class)
        .more("The version before comes back if it does not become well.");
    api.does("removeStack", "Takes a stack down and forgets it.", StacksEndpoint.RemovedStack.class)
        .asks(StacksEndpoint.RemoveAsked.class);
    api.tells(
        "stackFiles",
        "Tells a stack's files; secrets and pictures only by name.",
        StacksEndpoint.StackFileList.class);
    api.tells(
        "stackData",
        "Tells where the data of a stack are, how much they are, and what of it backups hold.",
        StacksEndpoint.StackData.class);
    api.tells(
        "stackPorts",
        "Lists the published ports of a stack, and whether the network reaches each.",
        StackPortsEndpoint.StackPortList.class);
    api.does(
            "changeStackPorts",
            "Closes ports of a private stack, or keeps them open as exceptions; without either, waits until its ports follow its rules.",
            StackPortsEndpoint.StackPortList.class)
        .asks(StackPortsEndpoint.StackPortsChange.class);
    api.tells(
        "stackVersions",
        "Lists the versions of a stack, oldest first.",
        StacksEndpoint.StackVersions.class);
    api.tells(
            "stackLog", "Tells what a stack's containers wrote.", StackLogsEndpoint.StackLog.class)
        .asks(StackLogsEndpoint.Asked.class)
        .streams()
        .more(
            "As server-sent events, goes on with what is written, as it comes, by the containers"
                + " there are now: events of type line, and end when all are gone, or with the"
                + " reason.");
    api.tells(
            "validateStack",
            "Says what this node's policy would refuse of a stack.",
            PlanJson.class)
        .asks(StacksEndpoint.StackPut.class);
    api.tells(
            "uploadStack",
            "Takes a piece of a zip, for a new stack with more files than a request carries.",
            StackUploadEndpoint.StackUploaded.class)
        .asks(StackUploadEndpoint.StackPiece.class)
        .more("Whoever makes the stack names the whole by its SHA-256, which uses it up.");
    api.tells(
            "uploadImport",
            "Takes a piece of a backup that was exported on another node.",
            StackUploadEndpoint.StackUploaded.class)
        .asks(StackUploadEndpoint.StackPiece.class);
    api.tells(
            "checkImport",
            "Refuses an import that cannot succeed, before the app is stopped on its old node.",
            StackImportEndpoint.ImportChecked.class)
        .asks(StackImportEndpoint.ImportCheck.class);
    api.does(
            "importStack",
            "Makes a new stack, with its data, of that upload.",
            StackImportEndpoint.Imported.class)
        .asks(StackImportEndpoint.StackImport.class);
    api.does(
            "upStack",
            "Brings a stack up, and keeps it so; newer images make that an update.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackUp.class);
    api.does(
        "startStackEmpty",
        "Brings a stack up although volumes are gone; they begin empty.",
        StacksEndpoint.Done.class);
    api.tells(
            "chooseStackDisposable",
            "Says that the data found inside a stack's containers may be lost.",
            StacksEndpoint.StackDisposable.class)
        .asks(StacksEndpoint.StackDisposableChoose.class);
    api.does(
        "downStack",
        "Takes a stack down, and keeps it so; its volumes stay.",
        StacksEndpoint.Done.class);
    api.does("restartStack", "Stops and starts a stack's containers.", StacksEndpoint.Done.class);
    api.does(
            "moveStack",
            "Moves a stack's volumes to another disk; it stands still meanwhile.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackMove.class);
    api.does(
            "handOverStack",
            "Moves a stack to another node, with its names and who may open it.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.HandOver.class);
    api.does("pullStack", "Gets a stack's images anew.", StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackPull.class);
    api.does(
            "applyStack",
            "Applies what was changed by hand in a stack's folder.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackApply.class);
    api.does(
            "rollbackStack",
            "Brings an earlier version of a stack back.",
            StacksEndpoint.Done.class)
        .asks(StacksEndpoint.StackRollback.class);
    api.tells(
            "adoptStack", "Takes over a stack that others made.", StacksEndpoint.AdoptedStack.class)
        .asks(StacksEndpoint.StackAdopt.class);
    api.tells(
        "stackExceptions",
        "Lists what an admin allowed a stack beyond the policy.",
        StacksEndpoint.StackExceptions.class);
    api.tells(
            "grantException",
            "Allows a stack something that the policy refuses.",
            StacksEndpoint.StackExceptions.class)
        .asks(StacksEndpoint.StackGrant.class);
    api.tells(
            "revokeException",
            "Takes an exception of a stack back.",
            StacksEndpoint.StackExceptions.class)
        .asks(StacksEndpoint.RevokeAsked.class);
  }
}
