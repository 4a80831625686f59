; made from 2a302d352f8ecdd40436b1067bcb0dbf6205db8476028ed2989abcd469fbd4e1
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@memory = common global [32 x i64] zeroinitializer
define i64 @two_phase_expand(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = load i64, ptr @memory, align 8
  %7 = shl nsw i64 %6, 1
  %8 = add nsw i64 %7, 2
  %9 = mul nsw i64 %6, 3
  %10 = add nsw i64 %9, 2
  %11 = shl nsw i64 %6, 2
  %12 = shl nsw i64 -1, %6
  %13 = inttoptr i64 %0 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ashr i64 %14, %7
  %16 = and i64 %15, 3
  %17 = icmp eq i64 %16, 0
  br i1 %17, label %18, label %58
18:
  %19 = icmp slt i64 %6, 1
  br i1 %19, label %30, label %157
20:
  %21 = tail call i64 @llvm.smin.i64(i64 %2, i64 %159)
  %22 = add nuw nsw i64 %160, %8
  %23 = shl nuw i64 1, %22
  %24 = or i64 %23, %14
  %25 = shl i64 %21, 3
  %26 = add i64 %25, %1
  %27 = inttoptr i64 %26 to ptr
  store i64 %24, ptr %27, align 8
  %28 = add nsw i64 %159, 1
  %29 = add nsw i64 %158, 1
  br label %153
30:
  %31 = phi i64 [ 0, %18 ], [ %154, %153 ]
  %32 = phi i64 [ 0, %18 ], [ %155, %153 ]
  %33 = ashr i64 %14, %8
  %34 = or i64 %33, %12
  %35 = icmp eq i64 %34, -1
  br i1 %35, label %36, label %46
36:
  %37 = tail call i64 @llvm.smin.i64(i64 %2, i64 %31)
  %38 = shl nuw i64 1, %7
  %39 = shl nuw i64 4, %11
  %40 = or i64 %38, %39
  %41 = or i64 %40, %14
  %42 = shl i64 %37, 3
  %43 = add i64 %42, %1
  %44 = inttoptr i64 %43 to ptr
  store i64 %41, ptr %44, align 8
  %45 = add nsw i64 %31, 1
  br label %46
46:
  %47 = phi i64 [ %45, %36 ], [ %31, %30 ]
  %48 = phi i64 [ 1, %36 ], [ 0, %30 ]
  %49 = tail call i64 @llvm.smin.i64(i64 %2, i64 %47)
  %50 = shl i64 2, %7
  %51 = shl nuw i64 8, %11
  %52 = or i64 %50, %51
  %53 = or i64 %52, %14
  %54 = shl i64 %49, 3
  %55 = add i64 %54, %1
  %56 = inttoptr i64 %55 to ptr
  store i64 %53, ptr %56, align 8
  %57 = add nsw i64 %47, 1
  br label %58
58:
  %59 = phi i64 [ %57, %46 ], [ 0, %5 ]
  %60 = phi i64 [ %32, %46 ], [ 0, %5 ]
  %61 = phi i64 [ %48, %46 ], [ 0, %5 ]
  %62 = phi i64 [ 1, %46 ], [ 0, %5 ]
  %63 = icmp slt i64 %6, 1
  br i1 %63, label %114, label %64
64:
  %65 = shl i64 4, %11
  %66 = and i64 %65, %14
  %67 = icmp eq i64 %66, 0
  %68 = shl i64 8, %11
  %69 = and i64 %68, %14
  %70 = icmp eq i64 %69, 0
  br label %166
71:
  %72 = tail call i64 @llvm.smin.i64(i64 %2, i64 %171)
  %73 = shl nuw i64 1, %174
  %74 = add nuw nsw i64 %172, %10
  %75 = shl nuw i64 1, %74
  %76 = or i64 %73, %75
  %77 = or i64 %76, %177
  %78 = shl i64 %72, 3
  %79 = add i64 %78, %1
  %80 = inttoptr i64 %79 to ptr
  store i64 %77, ptr %80, align 8
  %81 = add nsw i64 %171, 1
  %82 = tail call i64 @llvm.smin.i64(i64 %2, i64 %81)
  %83 = or i64 %175, %14
  %84 = shl i64 %82, 3
  %85 = add i64 %84, %1
  %86 = inttoptr i64 %85 to ptr
  store i64 %83, ptr %86, align 8
  %87 = add nsw i64 %171, 2
  %88 = add nsw i64 %170, 1
  %89 = add nsw i64 %169, 1
  br label %90
90:
  %91 = phi i64 [ %87, %71 ], [ %171, %166 ]
  %92 = phi i64 [ %88, %71 ], [ %170, %166 ]
  %93 = phi i64 [ %89, %71 ], [ %169, %166 ]
  br i1 %67, label %103, label %94
94:
  %95 = tail call i64 @llvm.smin.i64(i64 %2, i64 %91)
  %96 = shl i64 2, %174
  %97 = or i64 %177, %96
  %98 = shl i64 %95, 3
  %99 = add i64 %98, %1
  %100 = inttoptr i64 %99 to ptr
  store i64 %97, ptr %100, align 8
  %101 = add nsw i64 %91, 1
  %102 = add nsw i64 %168, 1
  br label %103
103:
  %104 = phi i64 [ %101, %94 ], [ %91, %90 ]
  %105 = phi i64 [ %102, %94 ], [ %168, %90 ]
  br i1 %70, label %149, label %106
106:
  %107 = tail call i64 @llvm.smin.i64(i64 %2, i64 %104)
  %108 = or i64 %175, %14
  %109 = shl i64 %107, 3
  %110 = add i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  store i64 %108, ptr %111, align 8
  %112 = add nsw i64 %104, 1
  %113 = add nsw i64 %167, 1
  br label %149
114:
  %115 = phi i64 [ %59, %58 ], [ %150, %149 ]
  %116 = phi i64 [ 0, %58 ], [ %92, %149 ]
  %117 = phi i64 [ 0, %58 ], [ %93, %149 ]
  %118 = phi i64 [ 0, %58 ], [ %105, %149 ]
  %119 = phi i64 [ 0, %58 ], [ %151, %149 ]
  %120 = icmp sgt i64 %115, %2
  br i1 %120, label %181, label %121
121:
  %122 = inttoptr i64 %3 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = add nsw i64 %123, %60
  store i64 %124, ptr %122, align 8
  %125 = add i64 %3, 8
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add nsw i64 %127, %61
  store i64 %128, ptr %126, align 8
  %129 = add i64 %3, 16
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = add nsw i64 %131, %62
  store i64 %132, ptr %130, align 8
  %133 = add i64 %3, 24
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = add nsw i64 %135, %116
  store i64 %136, ptr %134, align 8
  %137 = add i64 %3, 32
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = add nsw i64 %139, %117
  store i64 %140, ptr %138, align 8
  %141 = add i64 %3, 40
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = add nsw i64 %143, %118
  store i64 %144, ptr %142, align 8
  %145 = add i64 %3, 48
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = add nsw i64 %147, %119
  store i64 %148, ptr %146, align 8
  br label %181
149:
  %150 = phi i64 [ %112, %106 ], [ %104, %103 ]
  %151 = phi i64 [ %113, %106 ], [ %167, %103 ]
  %152 = icmp eq i64 %173, %6
  br i1 %152, label %114, label %166
153:
  %154 = phi i64 [ %28, %20 ], [ %159, %157 ]
  %155 = phi i64 [ %29, %20 ], [ %158, %157 ]
  %156 = icmp eq i64 %6, %161
  br i1 %156, label %30, label %157
157:
  %158 = phi i64 [ %155, %153 ], [ 0, %18 ]
  %159 = phi i64 [ %154, %153 ], [ 0, %18 ]
  %160 = phi i64 [ %161, %153 ], [ 0, %18 ]
  %161 = add nuw nsw i64 %160, 1
  %162 = add nuw nsw i64 %160, %10
  %163 = shl nuw i64 1, %162
  %164 = and i64 %163, %14
  %165 = icmp eq i64 %164, 0
  br i1 %165, label %153, label %20
166:
  %167 = phi i64 [ 0, %64 ], [ %151, %149 ]
  %168 = phi i64 [ 0, %64 ], [ %105, %149 ]
  %169 = phi i64 [ 0, %64 ], [ %93, %149 ]
  %170 = phi i64 [ 0, %64 ], [ %92, %149 ]
  %171 = phi i64 [ %59, %64 ], [ %150, %149 ]
  %172 = phi i64 [ 0, %64 ], [ %173, %149 ]
  %173 = add nuw nsw i64 %172, 1
  %174 = shl nuw nsw i64 %172, 1
  %175 = shl i64 3, %174
  %176 = xor i64 %175, -1
  %177 = and i64 %14, %176
  %178 = ashr i64 %14, %174
  %179 = and i64 %178, 3
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %71, label %90
181:
  ret i64 %115
}
define noundef i64 @two_phase_initial(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = inttoptr i64 %1 to ptr
  store i64 0, ptr %6, align 8
  %7 = tail call i64 @llvm.smin.i64(i64 %2, i64 1)
  %8 = shl i64 %7, 3
  %9 = add i64 %8, %1
  %10 = inttoptr i64 %9 to ptr
  store i64 0, ptr %10, align 8
  ret i64 2
}
define i64 @two_phase_check(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr @memory, align 8
  %5 = icmp slt i64 %4, 1
  br i1 %5, label %6, label %9
6:
  %7 = icmp eq i64 %4, 0
  %8 = select i1 %7, i64 2, i64 0
  br label %38
9:
  %10 = inttoptr i64 %0 to ptr
  %11 = load i64, ptr %10, align 8
  br label %22
12:
  %13 = icmp ne i64 %36, 0
  %14 = icmp ne i64 %33, 0
  %15 = select i1 %14, i1 %13, i1 false
  %16 = zext i1 %15 to i64
  %17 = icmp eq i64 %33, %4
  %18 = select i1 %17, i64 2, i64 0
  %19 = select i1 %13, i64 4, i64 0
  %20 = or disjoint i64 %18, %19
  %21 = or disjoint i64 %20, %16
  br label %38
22:
  %23 = phi i64 [ 0, %9 ], [ %33, %22 ]
  %24 = phi i64 [ 0, %9 ], [ %36, %22 ]
  %25 = phi i64 [ 0, %9 ], [ %26, %22 ]
  %26 = add nuw nsw i64 %25, 1
  %27 = shl nuw nsw i64 %25, 1
  %28 = ashr i64 %11, %27
  %29 = freeze i64 %28
  %30 = and i64 %29, 3
  %31 = icmp eq i64 %30, 2
  %32 = zext i1 %31 to i64
  %33 = add nuw nsw i64 %23, %32
  %34 = icmp eq i64 %30, 3
  %35 = zext i1 %34 to i64
  %36 = add i64 %24, %35
  %37 = icmp eq i64 %26, %4
  br i1 %37, label %12, label %22
38:
  %39 = phi i64 [ %8, %6 ], [ %21, %12 ]
  %40 = and i64 %39, %2
  ret i64 %40
}
define noundef i64 @two_phase_key(i64 %0, i64 %1) nounwind {
  %3 = load i64, ptr @memory, align 8
  %4 = inttoptr i64 %0 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = shl nsw i64 %3, 1
  %7 = add nsw i64 %6, 2
  %8 = mul nsw i64 %3, 3
  %9 = add nsw i64 %8, 2
  %10 = icmp slt i64 %3, 1
  br i1 %10, label %31, label %11
11:
  %12 = phi i64 [ %13, %11 ], [ 0, %2 ]
  %13 = add nuw nsw i64 %12, 1
  %14 = shl nuw nsw i64 %12, 1
  %15 = ashr i64 %5, %14
  %16 = and i64 %15, 3
  %17 = add nuw nsw i64 %7, %12
  %18 = lshr i64 %5, %17
  %19 = shl i64 %18, 2
  %20 = and i64 %19, 4
  %21 = or disjoint i64 %20, %16
  %22 = add nuw nsw i64 %9, %12
  %23 = lshr i64 %5, %22
  %24 = shl i64 %23, 3
  %25 = and i64 %24, 8
  %26 = or disjoint i64 %21, %25
  %27 = shl i64 %12, 3
  %28 = add i64 %27, %1
  %29 = inttoptr i64 %28 to ptr
  store i64 %26, ptr %29, align 8
  %30 = icmp eq i64 %3, %13
  br i1 %30, label %31, label %11
31:
  ret i64 0
}
define noundef i64 @two_phase_refine(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr @memory, align 8
  %5 = inttoptr i64 %0 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = shl nsw i64 %4, 1
  %8 = add nsw i64 %7, 2
  %9 = mul nsw i64 %4, 3
  %10 = add nsw i64 %9, 2
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %34, label %12
12:
  %13 = phi i64 [ %14, %12 ], [ 0, %3 ]
  %14 = add nuw nsw i64 %13, 1
  %15 = shl nuw nsw i64 %13, 1
  %16 = ashr i64 %6, %15
  %17 = and i64 %16, 3
  %18 = add nuw nsw i64 %8, %13
  %19 = lshr i64 %6, %18
  %20 = shl i64 %19, 2
  %21 = and i64 %20, 4
  %22 = or disjoint i64 %17, %21
  %23 = add nuw nsw i64 %10, %13
  %24 = lshr i64 %6, %23
  %25 = shl i64 %24, 3
  %26 = and i64 %25, 8
  %27 = or disjoint i64 %22, %26
  %28 = mul i64 %27, -7046029254386353131
  %29 = add i64 %28, -7046029254386353131
  %30 = shl i64 %13, 3
  %31 = add i64 %30, %2
  %32 = inttoptr i64 %31 to ptr
  store i64 %29, ptr %32, align 8
  %33 = icmp eq i64 %4, %14
  br i1 %33, label %34, label %12
34:
  ret i64 0
}
define noundef i64 @two_phase_permute(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr @memory, align 8
  %5 = inttoptr i64 %0 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = shl nsw i64 %4, 1
  %8 = add nsw i64 %7, 2
  %9 = mul nsw i64 %4, 3
  %10 = add nsw i64 %9, 2
  %11 = shl nsw i64 %4, 2
  %12 = shl i64 3, %7
  %13 = shl i64 12, %11
  %14 = or i64 %13, %12
  %15 = and i64 %14, %6
  %16 = icmp slt i64 %4, 1
  br i1 %16, label %44, label %17
17:
  %18 = phi i64 [ %42, %17 ], [ %15, %3 ]
  %19 = phi i64 [ %20, %17 ], [ 0, %3 ]
  %20 = add nuw nsw i64 %19, 1
  %21 = shl i64 %19, 3
  %22 = add i64 %21, %1
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = shl nuw nsw i64 %19, 1
  %26 = ashr i64 %6, %25
  %27 = and i64 %26, 3
  %28 = shl nsw i64 %24, 1
  %29 = shl i64 %27, %28
  %30 = add nuw nsw i64 %19, %8
  %31 = lshr i64 %6, %30
  %32 = and i64 %31, 1
  %33 = add nsw i64 %24, %8
  %34 = shl nuw i64 %32, %33
  %35 = add nuw nsw i64 %19, %10
  %36 = lshr i64 %6, %35
  %37 = and i64 %36, 1
  %38 = add nsw i64 %24, %10
  %39 = shl nuw i64 %37, %38
  %40 = or i64 %39, %18
  %41 = or i64 %40, %34
  %42 = or i64 %41, %29
  %43 = icmp eq i64 %4, %20
  br i1 %43, label %44, label %17
44:
  %45 = phi i64 [ %15, %3 ], [ %42, %17 ]
  %46 = inttoptr i64 %2 to ptr
  store i64 %45, ptr %46, align 8
  ret i64 0
}
define i64 @lattice_expand(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = inttoptr i64 %0 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 8
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add nsw i64 %10, %7
  %12 = add i64 %0, 16
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add nsw i64 %11, %14
  br label %66
16:
  %17 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 24) to ptr), align 8
  %18 = icmp eq i64 %76, %17
  br i1 %18, label %19, label %21
19:
  %20 = add nsw i64 %69, 1
  br label %60
21:
  %22 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 16) to ptr), align 8
  %23 = icmp eq i64 %15, %22
  %24 = shl nuw nsw i64 1, %71
  %25 = select i1 %23, i64 %24, i64 0
  %26 = or i64 %25, %68
  %27 = or i64 %24, %67
  %28 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 32) to ptr), align 8
  %29 = icmp slt i64 %28, 1
  br i1 %29, label %60, label %30
30:
  %31 = add i64 %28, %70
  br label %79
32:
  %33 = add i64 %80, 1
  %34 = icmp eq i64 %33, %31
  br i1 %34, label %60, label %79
35:
  %36 = icmp sgt i64 %61, %2
  br i1 %36, label %111, label %98
37:
  %38 = inttoptr i64 %4 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, %62
  store i64 %40, ptr %38, align 8
  %41 = add i64 %4, 16
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = or i64 %43, %63
  store i64 %44, ptr %42, align 8
  %45 = icmp eq i64 %61, 0
  br i1 %45, label %46, label %52
46:
  %47 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 64) to ptr), align 8
  %48 = icmp eq i64 %15, %47
  br i1 %48, label %49, label %52
49:
  %50 = add i64 %4, 24
  %51 = inttoptr i64 %50 to ptr
  store i64 1, ptr %51, align 8
  br label %52
52:
  %53 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 8) to ptr), align 8
  %54 = icmp eq i64 %15, %53
  br i1 %54, label %55, label %111
55:
  %56 = load i64, ptr %6, align 8
  %57 = add nsw i64 %56, 1
  %58 = add i64 %4, 8
  %59 = inttoptr i64 %58 to ptr
  store i64 %57, ptr %59, align 8
  br label %111
60:
  %61 = phi i64 [ %70, %66 ], [ %70, %19 ], [ %70, %21 ], [ %31, %32 ]
  %62 = phi i64 [ %69, %66 ], [ %20, %19 ], [ %69, %21 ], [ %69, %32 ]
  %63 = phi i64 [ %68, %66 ], [ %68, %19 ], [ %26, %21 ], [ %26, %32 ]
  %64 = phi i64 [ %67, %66 ], [ %67, %19 ], [ %27, %21 ], [ %27, %32 ]
  %65 = icmp eq i64 %72, 3
  br i1 %65, label %35, label %66
66:
  %67 = phi i64 [ 0, %5 ], [ %64, %60 ]
  %68 = phi i64 [ 0, %5 ], [ %63, %60 ]
  %69 = phi i64 [ 0, %5 ], [ %62, %60 ]
  %70 = phi i64 [ 0, %5 ], [ %61, %60 ]
  %71 = phi i64 [ 0, %5 ], [ %72, %60 ]
  %72 = add nuw nsw i64 %71, 1
  %73 = shl nuw nsw i64 %71, 3
  %74 = add i64 %73, %0
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = load i64, ptr @memory, align 8
  %78 = icmp eq i64 %76, %77
  br i1 %78, label %60, label %16
79:
  %80 = phi i64 [ %33, %32 ], [ %70, %30 ]
  %81 = tail call i64 @llvm.smin.i64(i64 %2, i64 %80)
  %82 = mul nsw i64 %81, 3
  br label %83
83:
  %84 = phi i64 [ 0, %79 ], [ %85, %83 ]
  %85 = add nuw nsw i64 %84, 1
  %86 = shl i64 %84, 3
  %87 = add i64 %86, %0
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = icmp eq i64 %84, %71
  %91 = zext i1 %90 to i64
  %92 = add nsw i64 %84, %82
  %93 = add nsw i64 %89, %91
  %94 = shl i64 %92, 3
  %95 = add i64 %94, %1
  %96 = inttoptr i64 %95 to ptr
  store i64 %93, ptr %96, align 8
  %97 = icmp eq i64 %85, 3
  br i1 %97, label %32, label %83
98:
  %99 = phi i64 [ %100, %98 ], [ 0, %35 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = shl i64 %99, 3
  %102 = add i64 %101, %3
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 32) to ptr), align 8
  %106 = lshr i64 %64, %99
  %107 = trunc i64 %106 to i1
  %108 = select i1 %107, i64 %105, i64 0
  %109 = add nsw i64 %108, %104
  store i64 %109, ptr %103, align 8
  %110 = icmp eq i64 %100, 3
  br i1 %110, label %37, label %98
111:
  %112 = phi i64 [ %61, %35 ], [ 0, %55 ], [ %61, %52 ]
  ret i64 %112
}
define i64 @lattice_initial(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 40) to ptr), align 8
  %7 = icmp slt i64 %6, 1
  br i1 %7, label %25, label %11
8:
  %9 = add nuw nsw i64 %12, 1
  %10 = icmp eq i64 %6, %9
  br i1 %10, label %25, label %11
11:
  %12 = phi i64 [ %9, %8 ], [ 0, %5 ]
  %13 = tail call i64 @llvm.smin.i64(i64 %2, i64 %12)
  %14 = mul nsw i64 %13, 3
  br label %15
15:
  %16 = phi i64 [ 0, %11 ], [ %17, %15 ]
  %17 = add nuw nsw i64 %16, 1
  %18 = add nsw i64 %16, %14
  %19 = icmp eq i64 %16, 0
  %20 = select i1 %19, i64 %12, i64 0
  %21 = shl i64 %18, 3
  %22 = add i64 %21, %1
  %23 = inttoptr i64 %22 to ptr
  store i64 %20, ptr %23, align 8
  %24 = icmp eq i64 %17, 3
  br i1 %24, label %8, label %15
25:
  %26 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 56) to ptr), align 8
  %27 = inttoptr i64 %4 to ptr
  store i64 %26, ptr %27, align 8
  %28 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 48) to ptr), align 8
  %29 = add i64 %4, 8
  %30 = inttoptr i64 %29 to ptr
  store i64 %28, ptr %30, align 8
  %31 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 40) to ptr), align 8
  ret i64 %31
}
define i64 @lattice_check(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %0 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %0, 16
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %0, 8
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add nsw i64 %11, %5
  %13 = add nsw i64 %12, %8
  %14 = icmp eq i64 %13, 4
  %15 = zext i1 %14 to i64
  %16 = icmp eq i64 %8, 2
  %17 = sub i64 0, %8
  %18 = icmp eq i64 %12, %17
  %19 = icmp eq i64 %5, 1
  %20 = select i1 %16, i64 2, i64 0
  %21 = select i1 %18, i64 8, i64 0
  %22 = select i1 %19, i64 2305843009213693952, i64 0
  %23 = or disjoint i64 %20, %22
  %24 = or disjoint i64 %23, %21
  %25 = or disjoint i64 %24, %15
  %26 = and i64 %25, %2
  ret i64 %26
}
define i64 @lattice_touched(i64 %0, i64 %1) nounwind {
  %3 = inttoptr i64 %0 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = inttoptr i64 %1 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp eq i64 %4, %6
  %8 = select i1 %7, i64 0, i64 2305843009213693961
  %9 = add i64 %0, 8
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %1, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %11, %14
  %16 = or i64 %8, 9
  %17 = select i1 %15, i64 %8, i64 %16
  %18 = add i64 %0, 16
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %1, 16
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = icmp eq i64 %20, %23
  %25 = or i64 %17, 11
  %26 = select i1 %24, i64 %17, i64 %25
  ret i64 %26
}
define noundef i64 @graph_refine(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr @memory, align 8
  %5 = add nsw i64 %4, 1
  store i64 %5, ptr @memory, align 8
  %6 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 24) to ptr), align 8
  %7 = icmp slt i64 %6, 1
  br i1 %7, label %61, label %39
8:
  %9 = add nuw nsw i64 %40, 1
  %10 = icmp eq i64 %6, %9
  br i1 %10, label %61, label %39
11:
  %12 = shl i64 %47, 3
  %13 = add i64 %12, %1
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = xor i64 %15, -7046029254386353131
  %17 = mul i64 %16, -7046029254386353131
  %18 = load i64, ptr %43, align 8
  %19 = lshr i64 %17, 29
  %20 = xor i64 %19, %17
  %21 = mul i64 %20, -7046029254386353131
  %22 = add i64 %21, %18
  store i64 %22, ptr %43, align 8
  %23 = load i64, ptr %45, align 8
  %24 = mul i64 %23, -7046029254386353131
  %25 = add i64 %24, -2358710677322311239
  %26 = add i64 %12, %2
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = lshr i64 %25, 31
  %30 = xor i64 %29, %25
  %31 = mul i64 %30, -7046029254386353131
  %32 = add i64 %31, %28
  store i64 %32, ptr %27, align 8
  %33 = icmp eq i64 %40, %47
  br i1 %33, label %34, label %37
34:
  %35 = load i64, ptr %43, align 8
  %36 = add i64 %35, -7046029254386353131
  store i64 %36, ptr %43, align 8
  br label %37
37:
  %38 = icmp eq i64 %6, %48
  br i1 %38, label %8, label %46
39:
  %40 = phi i64 [ %9, %8 ], [ 0, %3 ]
  %41 = shl i64 %40, 3
  %42 = add i64 %41, %2
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %41, %1
  %45 = inttoptr i64 %44 to ptr
  br label %46
46:
  %47 = phi i64 [ 0, %39 ], [ %48, %37 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 16) to ptr), align 8
  %50 = mul nsw i64 %49, %40
  %51 = add nsw i64 %50, %47
  %52 = ashr i64 %51, 3
  %53 = and i64 %52, -8
  %54 = add i64 %53, %0
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = and i64 %51, 63
  %58 = shl nuw i64 1, %57
  %59 = and i64 %58, %56
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %37, label %11
61:
  ret i64 0
}
define noundef i64 @graph_permute(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 8) to ptr), align 8
  %5 = add nsw i64 %4, 1
  store i64 %5, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 8) to ptr), align 8
  %6 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 24) to ptr), align 8
  %7 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 16) to ptr), align 8
  %8 = mul nsw i64 %7, %6
  %9 = add nsw i64 %8, 63
  %10 = ashr i64 %9, 6
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %12, label %41
12:
  %13 = icmp slt i64 %6, 1
  br i1 %13, label %69, label %48
14:
  %15 = add nuw nsw i64 %49, 1
  %16 = icmp eq i64 %6, %15
  br i1 %16, label %69, label %48
17:
  %18 = load i64, ptr %53, align 8
  %19 = load i64, ptr %55, align 8
  %20 = add nsw i64 %19, %18
  %21 = mul nsw i64 %20, %7
  %22 = shl i64 %57, 3
  %23 = add i64 %22, add (i64 ptrtoint (ptr @memory to i64), i64 32)
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add nsw i64 %21, %25
  %27 = add i64 %22, %1
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add nsw i64 %26, %29
  %31 = ashr i64 %30, 3
  %32 = and i64 %31, -8
  %33 = add i64 %32, %2
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = and i64 %30, 63
  %37 = shl nuw i64 1, %36
  %38 = or i64 %37, %35
  store i64 %38, ptr %34, align 8
  br label %39
39:
  %40 = icmp eq i64 %6, %58
  br i1 %40, label %14, label %56
41:
  %42 = phi i64 [ %43, %41 ], [ 0, %3 ]
  %43 = add nuw nsw i64 %42, 1
  %44 = shl i64 %42, 3
  %45 = add i64 %44, %2
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = icmp eq i64 %10, %43
  br i1 %47, label %12, label %41
48:
  %49 = phi i64 [ %15, %14 ], [ 0, %12 ]
  %50 = mul nsw i64 %49, %7
  %51 = shl i64 %49, 3
  %52 = add i64 %51, add (i64 ptrtoint (ptr @memory to i64), i64 32)
  %53 = inttoptr i64 %52 to ptr
  %54 = add i64 %51, %1
  %55 = inttoptr i64 %54 to ptr
  br label %56
56:
  %57 = phi i64 [ 0, %48 ], [ %58, %39 ]
  %58 = add nuw nsw i64 %57, 1
  %59 = add nsw i64 %57, %50
  %60 = ashr i64 %59, 3
  %61 = and i64 %60, -8
  %62 = add i64 %61, %0
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = and i64 %59, 63
  %66 = shl nuw i64 1, %65
  %67 = and i64 %66, %64
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %39, label %17
69:
  ret i64 0
}
define i64 @toggle_edge(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = load i64, ptr inttoptr (i64 add (i64 ptrtoint (ptr @memory to i64), i64 24) to ptr), align 8
  br label %7
7:
  %8 = phi i64 [ 2, %5 ], [ %15, %7 ]
  %9 = phi i64 [ %6, %5 ], [ %16, %7 ]
  %10 = phi i64 [ 1, %5 ], [ %14, %7 ]
  %11 = and i64 %8, 1
  %12 = icmp eq i64 %11, 0
  %13 = select i1 %12, i64 1, i64 %9
  %14 = mul nsw i64 %13, %10
  %15 = lshr i64 %8, 1
  %16 = mul nsw i64 %9, %9
  %17 = icmp eq i64 %15, 0
  br i1 %17, label %18, label %7
18:
  %19 = icmp slt i64 %14, 1
  br i1 %19, label %22, label %20
20:
  %21 = inttoptr i64 %0 to ptr
  br label %28
22:
  %23 = icmp sgt i64 %14, %2
  br i1 %23, label %39, label %24
24:
  %25 = inttoptr i64 %3 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = add nsw i64 %26, %14
  store i64 %27, ptr %25, align 8
  br label %39
28:
  %29 = phi i64 [ 0, %20 ], [ %30, %28 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = tail call i64 @llvm.smin.i64(i64 %2, i64 %29)
  %32 = load i64, ptr %21, align 8
  %33 = shl nuw i64 1, %29
  %34 = xor i64 %32, %33
  %35 = shl i64 %31, 3
  %36 = add i64 %35, %1
  %37 = inttoptr i64 %36 to ptr
  store i64 %34, ptr %37, align 8
  %38 = icmp eq i64 %30, %14
  br i1 %38, label %22, label %28
39:
  ret i64 %14
}
define noundef i64 @no_edges(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = inttoptr i64 %1 to ptr
  store i64 0, ptr %6, align 8
  ret i64 1
}
define noundef i64 @byte_keys(i64 %0, i64 %1) nounwind {
  %3 = inttoptr i64 %0 to ptr
  br label %4
4:
  %5 = phi i64 [ 0, %2 ], [ %6, %4 ]
  %6 = add nuw nsw i64 %5, 1
  %7 = shl i64 %5, 3
  %8 = load i64, ptr %3, align 8
  %9 = lshr i64 %8, %7
  %10 = and i64 %9, 255
  %11 = add i64 %7, %1
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = icmp eq i64 %6, 8
  br i1 %13, label %14, label %4
14:
  ret i64 0
}
define noundef i64 @permute_bytes(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %0 to ptr
  %5 = load i64, ptr %4, align 8
  br label %6
6:
  %7 = phi i64 [ 0, %3 ], [ %21, %6 ]
  %8 = phi i64 [ 0, %3 ], [ %9, %6 ]
  %9 = add nuw nsw i64 %8, 1
  %10 = icmp samesign ult i64 %8, 5
  %11 = select i1 %10, i64 0, i64 5
  %12 = shl i64 %8, 3
  %13 = add i64 %12, %1
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add nsw i64 %11, %15
  %17 = lshr i64 %5, %12
  %18 = and i64 %17, 255
  %19 = shl nsw i64 %16, 3
  %20 = shl i64 %18, %19
  %21 = or i64 %20, %7
  %22 = icmp eq i64 %9, 8
  br i1 %22, label %23, label %6
23:
  %24 = inttoptr i64 %2 to ptr
  store i64 %21, ptr %24, align 8
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
