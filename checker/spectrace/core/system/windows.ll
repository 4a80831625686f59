; What kernels expect of the system, on Windows. It is machine code since they run without the GIL.

declare ptr @VirtualAlloc(i64, i64, i32, i32)
declare i32 @VirtualFree(ptr, i64, i32)
declare i64 @VirtualQuery(i64, ptr, i64)
declare i32 @ReadFile(ptr, ptr, i32, ptr, ptr)
declare i32 @QueryPerformanceCounter(ptr)
declare i32 @QueryPerformanceFrequency(ptr)
declare ptr @_get_osfhandle(i32)

%Exception = type {i32, i32, ptr, ptr, i32, i64, i64}  ; EXCEPTION_RECORD
%Pages = type {i64, i64, i32, i64, i32, i32, i32}      ; MEMORY_BASIC_INFORMATION

; An exception handler. At the first access to a megabyte that `reserve` of windows.py has
; reserved, it commits that megabyte and repeats the instruction.
define i32 @commit_on_fault(ptr %pointers) nounwind {
  %buffer = alloca %Pages
  store %Pages zeroinitializer, ptr %buffer
  %record = load ptr, ptr %pointers
  %code = load i32, ptr %record
  %is_fault = icmp eq i32 %code, u0xC0000005
  br i1 %is_fault, label %query, label %decline
query:
  %exception = load %Exception, ptr %record
  %access = extractvalue %Exception %exception, 5
  %address = extractvalue %Exception %exception, 6
  call i64 @VirtualQuery(i64 %address, ptr %buffer, i64 48)
  %pages = load %Pages, ptr %buffer
  %base = extractvalue %Pages %pages, 1
  %initial_protection = extractvalue %Pages %pages, 2
  %type = extractvalue %Pages %pages, 6
  %is_marked = icmp eq i32 %initial_protection, 2  ; PAGE_READONLY
  %is_private = icmp eq i32 %type, u0x20000        ; MEM_PRIVATE
  %is_data = icmp ule i64 %access, 1               ; a read or a write
  %is_ours = and i1 %is_marked, %is_private
  %is_wanted = and i1 %is_ours, %is_data
  br i1 %is_wanted, label %commit, label %decline
commit:
  %offset = sub i64 %address, %base
  %excess = urem i64 %offset, u0x100000
  %start = sub i64 %address, %excess
  %chunk = call ptr @VirtualAlloc(i64 %start, i64 u0x100000, i32 u0x1000, i32 4)  ; as `commit`
  %has_failed = icmp eq ptr %chunk, null
  br i1 %has_failed, label %decline, label %repeat
repeat:
  ret i32 -1
decline:
  ret i32 0
}

define void @madvise(ptr %address, i64 %size) nounwind {
  call i32 @VirtualFree(ptr %address, i64 %size, i32 u0x4000)  ; MEM_DECOMMIT
  ret void
}

define i64 @pread(i32 %descriptor, ptr %buffer, i32 %size, i64 %offset) nounwind {
  %count = alloca i64
  %overlapped = alloca [4 x i64]
  %fields = insertvalue [4 x i64] zeroinitializer, i64 %offset, 2
  store [4 x i64] %fields, ptr %overlapped
  store i64 0, ptr %count
  %file = call ptr @_get_osfhandle(i32 %descriptor)
  %status = call i32 @ReadFile(ptr %file, ptr %buffer, i32 %size, ptr %count, ptr %overlapped)
  %has_failed = icmp eq i32 %status, 0
  %bytes = load i64, ptr %count
  %result = select i1 %has_failed, i64 -1, i64 %bytes
  ret i64 %result
}

define void @clock_gettime(i32 %clock, ptr %time) nounwind {
  %fraction = getelementptr i64, ptr %time, i64 1
  call i32 @QueryPerformanceCounter(ptr %time)
  call i32 @QueryPerformanceFrequency(ptr %fraction)
  %ticks = load i64, ptr %time
  %frequency = load i64, ptr %fraction
  %seconds = udiv i64 %ticks, %frequency
  %rest = urem i64 %ticks, %frequency
  %scaled = mul i64 %rest, 1000000000
  %nanoseconds = udiv i64 %scaled, %frequency
  store i64 %seconds, ptr %time
  store i64 %nanoseconds, ptr %fraction
  ret void
}
