// Runs TLC once for each line of the input, whose words are separated by tabs: a folder, then the arguments.
// What TLC prints goes to the file `printed` in the folder, and its exit code to `status`. Then the answer is the line `done`.
//
// TLC keeps its state in static fields, so each run reloads its classes. Only Java's own classes stay loaded and compiled.

import java.io.*;
import java.net.*;
import java.security.*;
import java.util.*;
import java.util.jar.*;

public class Runs {
    static final Map<String, byte[]> CODE = new HashMap<>();

    static class Loader extends URLClassLoader {
        Loader(URL jar) {
            super(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            byte[] code = CODE.get(name.replace('.', '/') + ".class");
            if (code == null) return super.loadClass(name, resolve);
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                // A current TLC asks where its classes come from.
                CodeSource source = new CodeSource(getURLs()[0], (CodeSigner[]) null);
                return known != null ? known : defineClass(name, code, 0, code.length, source);
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        try (JarFile jar = new JarFile(arguments[0])) {
            for (JarEntry entry : Collections.list(jar.entries())) CODE.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
        }
        PrintStream answers = System.out;
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line; (line = lines.readLine()) != null; ) {
            String[] words = line.split("\t");
            try (PrintStream printed = new PrintStream(new File(words[0], "printed"), "UTF-8");
                    Loader loader = new Loader(new File(arguments[0]).toURI().toURL())) {
                System.setOut(printed);
                System.setErr(printed);
                run(loader, words[0], Arrays.copyOfRange(words, 1, words.length));
            }
            answers.println("done");
        }
        Runtime.getRuntime().halt(0);
    }

    // What tlc2.TLC.main does, without the exit.
    static void run(ClassLoader loader, String folder, String[] arguments) throws Exception {
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> main = loader.loadClass("tlc2.TLC");
        Object tlc = main.getConstructor().newInstance();
        if (!(Boolean) main.getMethod("handleParameters", String[].class).invoke(tlc, (Object) arguments)) return;
        Object resolver = loader.loadClass("util.SimpleFilenameToStream").getConstructor(String.class).newInstance(folder);
        main.getMethod("setResolver", loader.loadClass("util.FilenameToStream")).invoke(tlc, resolver);
        Object error = main.getMethod("process").invoke(tlc);
        Class<?> statuses = loader.loadClass("tlc2.output.EC$ExitStatus");
        Object status = statuses.getMethod("errorConstantToExitStatus", int.class).invoke(null, error);
        try (PrintStream file = new PrintStream(new File(folder, "status"))) {
            file.print(status);
        }
    }
}
