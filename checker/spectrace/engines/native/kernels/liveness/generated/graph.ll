; made from 51737d9bfbc11503df9df099fe8d6f90a44793d7979661edb127c421dcdb98c0
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @evaluate_cases(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %97, label %14
14:
  %15 = getelementptr i8, ptr %0, i64 384
  %16 = getelementptr i8, ptr %0, i64 64
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %8, 1
  %19 = shl i64 3, %3
  %20 = inttoptr i64 %2 to ptr
  br label %23
21:
  %22 = icmp eq i64 %25, %10
  br i1 %22, label %97, label %23
23:
  %24 = phi i64 [ 0, %14 ], [ %25, %21 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %15, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %30, label %97
30:
  %31 = load i64, ptr %16, align 8
  %32 = load i64, ptr %0, align 8
  %33 = shl i64 %24, 3
  %34 = mul i64 %33, %32
  %35 = add nsw i64 %34, %31
  %36 = icmp sgt i64 %32, 3
  br i1 %36, label %37, label %48
37:
  %38 = phi i64 [ %45, %37 ], [ 0, %30 ]
  %39 = shl nsw i64 %38, 3
  %40 = add nsw i64 %39, %35
  %41 = add nsw i64 %39, %4
  %42 = inttoptr i64 %40 to ptr
  %43 = load <4 x i64>, ptr %42, align 8
  %44 = inttoptr i64 %41 to ptr
  store <4 x i64> %43, ptr %44, align 8
  %45 = add nuw nsw i64 %38, 4
  %46 = add nuw nsw i64 %38, 8
  %47 = icmp sgt i64 %46, %32
  br i1 %47, label %48, label %37
48:
  %49 = phi i64 [ 0, %30 ], [ %45, %37 ]
  %50 = and i64 %32, 2
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %60, label %52
52:
  %53 = shl nsw i64 %49, 3
  %54 = add nsw i64 %53, %35
  %55 = add nsw i64 %53, %4
  %56 = inttoptr i64 %54 to ptr
  %57 = load <2 x i64>, ptr %56, align 8
  %58 = inttoptr i64 %55 to ptr
  store <2 x i64> %57, ptr %58, align 8
  %59 = add nsw i64 %49, 2
  br label %60
60:
  %61 = phi i64 [ %59, %52 ], [ %49, %48 ]
  %62 = and i64 %32, 1
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %77, label %64
64:
  %65 = shl i64 %61, 3
  %66 = add i64 %65, %35
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = add i64 %65, %4
  %70 = inttoptr i64 %69 to ptr
  store i64 %68, ptr %70, align 8
  br label %77
71:
  %72 = tail call i64 %20(i64 %4, i64 0, i64 %19)
  %73 = ashr i64 %72, %3
  %74 = getelementptr i8, ptr %80, i64 %82
  %75 = trunc i64 %73 to i8
  store i8 %75, ptr %74, align 1
  %76 = icmp eq i64 %7, %83
  br i1 %76, label %21, label %81
77:
  br i1 %17, label %21, label %78
78:
  %79 = mul i64 %24, %11
  %80 = getelementptr i8, ptr %9, i64 %79
  br label %81
81:
  %82 = phi i64 [ 0, %78 ], [ %83, %71 ]
  %83 = add nuw nsw i64 %82, 1
  br i1 %18, label %71, label %84
84:
  %85 = mul i64 %82, %8
  %86 = getelementptr i64, ptr %6, i64 %85
  br label %87
87:
  %88 = phi i64 [ 0, %84 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = add nsw i64 %88, %5
  %91 = getelementptr i64, ptr %86, i64 %88
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %90, 3
  %94 = add i64 %93, %4
  %95 = inttoptr i64 %94 to ptr
  store i64 %92, ptr %95, align 8
  %96 = icmp eq i64 %8, %89
  br i1 %96, label %71, label %87
97:
  %98 = phi i64 [ %10, %12 ], [ %24, %23 ], [ %10, %21 ]
  ret i64 %98
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 64
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %0, align 8
  %9 = shl i64 %4, 3
  %10 = mul i64 %9, %8
  %11 = add nsw i64 %10, %7
  %12 = getelementptr i8, ptr %2, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %8, 3
  br i1 %14, label %15, label %26
15:
  %16 = phi i64 [ %23, %15 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %11
  %19 = add nsw i64 %17, %13
  %20 = inttoptr i64 %18 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  %22 = inttoptr i64 %19 to ptr
  store <4 x i64> %21, ptr %22, align 8
  %23 = add nuw nsw i64 %16, 4
  %24 = add nuw nsw i64 %16, 8
  %25 = icmp sgt i64 %24, %8
  br i1 %25, label %26, label %15
26:
  %27 = phi i64 [ 0, %5 ], [ %23, %15 ]
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %38, label %30
30:
  %31 = shl nsw i64 %27, 3
  %32 = add nsw i64 %31, %11
  %33 = add nsw i64 %31, %13
  %34 = inttoptr i64 %32 to ptr
  %35 = load <2 x i64>, ptr %34, align 8
  %36 = inttoptr i64 %33 to ptr
  store <2 x i64> %35, ptr %36, align 8
  %37 = add nsw i64 %27, 2
  br label %38
38:
  %39 = phi i64 [ %37, %30 ], [ %27, %26 ]
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %49, label %42
42:
  %43 = shl i64 %39, 3
  %44 = add i64 %43, %11
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %13
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  br label %49
49:
  %50 = getelementptr i8, ptr %2, i64 40
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, 8
  %53 = inttoptr i64 %52 to ptr
  store i64 0, ptr %53, align 8
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %12, align 8
  %56 = getelementptr i8, ptr %2, i64 16
  %57 = load i64, ptr %56, align 8
  %58 = getelementptr i8, ptr %2, i64 24
  %59 = load i64, ptr %58, align 8
  %60 = getelementptr i8, ptr %2, i64 32
  %61 = load i64, ptr %60, align 8
  %62 = load i64, ptr %50, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = tail call i64 %63(i64 %55, i64 %57, i64 %59, i64 %61, i64 %62)
  ret i64 %64
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_edges(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11, ptr %12, i64 %13, ptr readnone %14, i64 %15, i64 %16, ptr writeonly %17, i64 %18, ptr %19, i64 %20, i64 %21, ptr %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, ptr %29, i64 %30) nounwind {
  %32 = icmp slt i64 %7, 0
  %33 = select i1 %32, i64 %1, i64 0
  %34 = add i64 %33, %7
  %35 = mul i64 %34, %2
  %36 = getelementptr i64, ptr %0, i64 %35
  %37 = select i1 %32, i64 %4, i64 0
  %38 = getelementptr i64, ptr %3, i64 %7
  %39 = getelementptr i64, ptr %38, i64 %37
  %40 = load i64, ptr %39, align 8
  %41 = getelementptr i8, ptr %5, i64 48
  %42 = load i64, ptr %41, align 8
  %43 = shl nsw i64 %42, 3
  %44 = getelementptr i8, ptr %36, i64 32
  %45 = load i64, ptr %44, align 8
  %46 = icmp eq i64 %45, 0
  %47 = load i64, ptr %29, align 8
  %48 = icmp slt i64 %7, -1
  %49 = select i1 %48, i64 %4, i64 0
  %50 = getelementptr i8, ptr %38, i64 8
  %51 = getelementptr i64, ptr %50, i64 %49
  %52 = load i64, ptr %51, align 8
  %53 = icmp slt i64 %47, %52
  br i1 %53, label %54, label %1252
54:
  %55 = load i64, ptr %36, align 8
  %56 = getelementptr i8, ptr %36, i64 384
  %57 = getelementptr i8, ptr %36, i64 64
  %58 = getelementptr i8, ptr %5, i64 8
  %59 = getelementptr i8, ptr %5, i64 40
  %60 = getelementptr i8, ptr %5, i64 16
  %61 = getelementptr i8, ptr %5, i64 24
  %62 = getelementptr i8, ptr %5, i64 32
  %63 = icmp eq i64 %42, 0
  %64 = icmp sgt i64 %42, 0
  %65 = icmp sgt i64 %55, 3
  %66 = and i64 %55, 2
  %67 = icmp eq i64 %66, 0
  %68 = and i64 %55, 1
  %69 = icmp eq i64 %68, 0
  %70 = tail call i64 @llvm.usub.sat.i64(i64 %55, i64 12)
  %71 = icmp sgt i64 %70, 0
  %72 = shl nsw i64 %70, 3
  %73 = sub nsw i64 %55, %70
  %74 = add nsw i64 %73, -4
  %75 = shl i64 %74, 2
  %76 = and i64 %75, -8
  %77 = shl i64 %74, 3
  %78 = getelementptr i8, ptr %5, i64 56
  %79 = getelementptr i8, ptr %5, i64 64
  %80 = getelementptr i8, ptr %29, i64 8
  %81 = icmp slt i64 %21, 1
  %82 = add nsw i64 %23, -1
  %83 = getelementptr i8, ptr %5, i64 96
  %84 = getelementptr i8, ptr %5, i64 104
  %85 = getelementptr i8, ptr %5, i64 80
  %86 = getelementptr i8, ptr %5, i64 88
  %87 = getelementptr i8, ptr %36, i64 40
  %88 = getelementptr i8, ptr %29, i64 16
  %89 = icmp slt i64 %26, 1
  %90 = add nsw i64 %28, -1
  %91 = icmp sgt i64 %55, 4
  %92 = add nsw i64 %55, -1
  %93 = icmp slt i64 %55, 2
  %94 = and i64 %92, -9223372036854775807
  %95 = icmp eq i64 %94, 1
  %96 = icmp ugt i64 %92, 1
  %97 = zext i1 %96 to i64
  %98 = zext i1 %95 to i64
  %99 = add nuw nsw i64 %98, %97
  %100 = shl i64 %92, 3
  %101 = shl i64 %73, 2
  %102 = and i64 %101, -8
  %103 = add i64 %102, -16
  %104 = shl i64 %55, 3
  %105 = add i64 %104, -32
  %106 = getelementptr i8, ptr %5, i64 72
  %107 = icmp eq i64 %99, 0
  %108 = select i1 %93, i1 true, i1 %107
  br label %109
109:
  %110 = phi i64 [ %997, %1249 ], [ %47, %54 ]
  store i64 %110, ptr %29, align 8
  %111 = icmp slt i64 %110, 0
  %112 = select i1 %111, i64 %9, i64 0
  %113 = getelementptr i64, ptr %8, i64 %110
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = load i64, ptr %51, align 8
  %117 = icmp slt i64 %110, %116
  br i1 %117, label %118, label %996
118:
  %119 = phi i64 [ %987, %980 ], [ %110, %109 ]
  %120 = phi i64 [ %981, %980 ], [ %115, %109 ]
  %121 = phi i64 [ %197, %980 ], [ 0, %109 ]
  %122 = load i64, ptr %56, align 8
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = icmp eq i64 %124, 0
  br i1 %125, label %126, label %1280
126:
  %127 = sub nsw i64 %119, %40
  %128 = load i64, ptr %57, align 8
  %129 = load i64, ptr %36, align 8
  %130 = shl i64 %127, 3
  %131 = mul i64 %130, %129
  %132 = add nsw i64 %131, %128
  %133 = load i64, ptr %58, align 8
  %134 = icmp sgt i64 %129, 3
  br i1 %134, label %135, label %146
135:
  %136 = phi i64 [ %143, %135 ], [ 0, %126 ]
  %137 = shl nsw i64 %136, 3
  %138 = add nsw i64 %137, %132
  %139 = add nsw i64 %137, %133
  %140 = inttoptr i64 %138 to ptr
  %141 = load <4 x i64>, ptr %140, align 8
  %142 = inttoptr i64 %139 to ptr
  store <4 x i64> %141, ptr %142, align 8
  %143 = add nuw nsw i64 %136, 4
  %144 = add nuw nsw i64 %136, 8
  %145 = icmp sgt i64 %144, %129
  br i1 %145, label %146, label %135
146:
  %147 = phi i64 [ 0, %126 ], [ %143, %135 ]
  %148 = and i64 %129, 2
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %158, label %150
150:
  %151 = shl nsw i64 %147, 3
  %152 = add nsw i64 %151, %132
  %153 = add nsw i64 %151, %133
  %154 = inttoptr i64 %152 to ptr
  %155 = load <2 x i64>, ptr %154, align 8
  %156 = inttoptr i64 %153 to ptr
  store <2 x i64> %155, ptr %156, align 8
  %157 = add nsw i64 %147, 2
  br label %158
158:
  %159 = phi i64 [ %157, %150 ], [ %147, %146 ]
  %160 = and i64 %129, 1
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %169, label %162
162:
  %163 = shl i64 %159, 3
  %164 = add i64 %163, %132
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add i64 %163, %133
  %168 = inttoptr i64 %167 to ptr
  store i64 %166, ptr %168, align 8
  br label %169
169:
  %170 = load i64, ptr %59, align 8
  %171 = add i64 %170, 8
  %172 = inttoptr i64 %171 to ptr
  store i64 0, ptr %172, align 8
  %173 = load i64, ptr %5, align 8
  %174 = load i64, ptr %58, align 8
  %175 = load i64, ptr %60, align 8
  %176 = load i64, ptr %41, align 8
  %177 = shl i64 %121, 3
  %178 = mul i64 %177, %176
  %179 = add nsw i64 %178, %175
  %180 = load i64, ptr %61, align 8
  %181 = sub nsw i64 %180, %121
  %182 = load i64, ptr %62, align 8
  %183 = load i64, ptr %59, align 8
  %184 = inttoptr i64 %173 to ptr
  %185 = tail call i64 %184(i64 %174, i64 %179, i64 %181, i64 %182, i64 %183)
  %186 = load i64, ptr %61, align 8
  %187 = sub nsw i64 %186, %121
  %188 = icmp sgt i64 %185, %187
  br i1 %188, label %189, label %193
189:
  %190 = icmp eq i64 %121, 0
  br i1 %190, label %191, label %996
191:
  %192 = getelementptr i8, ptr %29, i64 24
  store i64 %185, ptr %192, align 8
  br label %1280
193:
  %194 = load i64, ptr %60, align 8
  %195 = mul nsw i64 %121, %43
  %196 = add nsw i64 %194, %195
  %197 = add nsw i64 %185, %121
  %198 = mul i64 %185, %43
  %199 = icmp sgt i64 %198, 0
  br i1 %63, label %1280, label %1258
200:
  br i1 %71, label %201, label %234
201:
  %202 = phi i64 [ %232, %201 ], [ 0, %200 ]
  %203 = phi i64 [ %231, %201 ], [ 0, %200 ]
  %204 = shl nsw i64 %202, 3
  %205 = add nsw i64 %204, %1272
  %206 = add nsw i64 %204, %1276
  %207 = inttoptr i64 %205 to ptr
  %208 = load <4 x i64>, ptr %207, align 8
  %209 = add i64 %205, 32
  %210 = inttoptr i64 %209 to ptr
  %211 = load <4 x i64>, ptr %210, align 8
  %212 = add i64 %205, 64
  %213 = inttoptr i64 %212 to ptr
  %214 = load <4 x i64>, ptr %213, align 8
  %215 = inttoptr i64 %206 to ptr
  %216 = load <4 x i64>, ptr %215, align 8
  %217 = add i64 %206, 32
  %218 = inttoptr i64 %217 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = add i64 %206, 64
  %221 = inttoptr i64 %220 to ptr
  %222 = load <4 x i64>, ptr %221, align 8
  %223 = icmp ne <4 x i64> %208, %216
  %224 = icmp ne <4 x i64> %211, %219
  %225 = or <4 x i1> %223, %224
  %226 = icmp ne <4 x i64> %214, %222
  %227 = or <4 x i1> %225, %226
  %228 = bitcast <4 x i1> %227 to i4
  %229 = icmp ne i4 %228, 0
  %230 = zext i1 %229 to i64
  %231 = or i64 %203, %230
  %232 = add nuw nsw i64 %202, 12
  %233 = icmp slt i64 %232, %70
  br i1 %233, label %201, label %234
234:
  %235 = phi i64 [ 0, %200 ], [ %231, %201 ]
  %236 = add nsw i64 %1272, %72
  %237 = add nsw i64 %1276, %72
  %238 = inttoptr i64 %236 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %236, %76
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = add i64 %236, %77
  %244 = inttoptr i64 %243 to ptr
  %245 = load <4 x i64>, ptr %244, align 8
  %246 = inttoptr i64 %237 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = add i64 %237, %76
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = add i64 %237, %77
  %252 = inttoptr i64 %251 to ptr
  %253 = load <4 x i64>, ptr %252, align 8
  %254 = icmp ne <4 x i64> %239, %247
  %255 = icmp ne <4 x i64> %242, %250
  %256 = or <4 x i1> %254, %255
  %257 = icmp ne <4 x i64> %245, %253
  %258 = or <4 x i1> %256, %257
  %259 = bitcast <4 x i1> %258 to i4
  %260 = icmp ne i4 %259, 0
  %261 = zext i1 %260 to i64
  %262 = or i64 %235, %261
  br label %1277
263:
  br i1 %67, label %272, label %264
264:
  %265 = inttoptr i64 %1272 to ptr
  %266 = load <2 x i64>, ptr %265, align 8
  %267 = inttoptr i64 %1276 to ptr
  %268 = load <2 x i64>, ptr %267, align 8
  %269 = icmp ne <2 x i64> %266, %268
  %270 = bitcast <2 x i1> %269 to i2
  %271 = zext i2 %270 to i64
  br label %272
272:
  %273 = phi i64 [ 16, %264 ], [ 0, %263 ]
  %274 = phi i64 [ %271, %264 ], [ 0, %263 ]
  br i1 %69, label %1277, label %275
275:
  %276 = add i64 %273, %1272
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = add i64 %273, %1276
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = icmp ne i64 %278, %281
  %283 = zext i1 %282 to i64
  %284 = or i64 %274, %283
  br label %1277
285:
  %286 = load i64, ptr %78, align 8
  %287 = shl i64 %286, 3
  %288 = add i64 %287, %1272
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = icmp eq i64 %290, 0
  br i1 %291, label %395, label %292
292:
  %293 = load i64, ptr %79, align 8
  %294 = load i64, ptr %80, align 8
  br i1 %81, label %300, label %350
295:
  %296 = and i64 %362, %82
  %297 = freeze i64 %296
  %298 = icmp slt i64 %297, 0
  %299 = select i1 %298, i64 %23, i64 0
  br label %300
300:
  %301 = phi i64 [ 0, %292 ], [ %297, %295 ]
  %302 = phi i64 [ 0, %292 ], [ %299, %295 ]
  %303 = getelementptr i64, ptr %22, i64 %301
  %304 = getelementptr i64, ptr %303, i64 %302
  %305 = load i64, ptr %304, align 8
  %306 = icmp eq i64 %305, 0
  br i1 %306, label %331, label %307
307:
  %308 = phi i64 [ %324, %322 ], [ %301, %300 ]
  %309 = icmp slt i64 %308, 0
  %310 = select i1 %309, i64 %23, i64 0
  %311 = getelementptr i64, ptr %22, i64 %308
  %312 = getelementptr i64, ptr %311, i64 %310
  %313 = load i64, ptr %312, align 8
  %314 = add nsw i64 %313, -1
  br i1 %81, label %388, label %315
315:
  %316 = icmp sgt i64 %313, 0
  %317 = select i1 %316, i64 0, i64 %20
  %318 = add i64 %317, %314
  %319 = mul i64 %318, %21
  %320 = getelementptr i64, ptr %19, i64 %319
  br label %364
321:
  br i1 %376, label %388, label %322
322:
  %323 = add nsw i64 %308, 1
  %324 = and i64 %323, %82
  %325 = icmp slt i64 %324, 0
  %326 = select i1 %325, i64 %23, i64 0
  %327 = getelementptr i64, ptr %22, i64 %324
  %328 = getelementptr i64, ptr %327, i64 %326
  %329 = load i64, ptr %328, align 8
  %330 = icmp eq i64 %329, 0
  br i1 %330, label %333, label %307
331:
  %332 = icmp eq i64 %294, %20
  br i1 %332, label %1280, label %335
333:
  %334 = icmp eq i64 %294, %20
  br i1 %334, label %1280, label %336
335:
  br i1 %81, label %343, label %336
336:
  %337 = phi i64 [ %301, %335 ], [ %324, %333 ]
  %338 = icmp slt i64 %294, 0
  %339 = select i1 %338, i64 %20, i64 0
  %340 = add i64 %339, %294
  %341 = mul i64 %340, %21
  %342 = getelementptr i64, ptr %19, i64 %341
  br label %378
343:
  %344 = phi i64 [ %301, %335 ], [ %337, %378 ]
  %345 = add nsw i64 %294, 1
  %346 = icmp slt i64 %344, 0
  %347 = select i1 %346, i64 %23, i64 0
  %348 = getelementptr i64, ptr %22, i64 %344
  %349 = getelementptr i64, ptr %348, i64 %347
  store i64 %345, ptr %349, align 8
  br label %388
350:
  %351 = phi i64 [ %362, %350 ], [ 0, %292 ]
  %352 = phi i64 [ %353, %350 ], [ 0, %292 ]
  %353 = add nuw nsw i64 %352, 1
  %354 = add i64 %352, %293
  %355 = shl i64 %354, 3
  %356 = add i64 %355, %1272
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = xor i64 %358, %351
  %360 = mul i64 %359, -7046029254386353131
  %361 = lshr i64 %360, 29
  %362 = xor i64 %361, %360
  %363 = icmp eq i64 %21, %353
  br i1 %363, label %295, label %350
364:
  %365 = phi i1 [ true, %315 ], [ %376, %364 ]
  %366 = phi i64 [ 0, %315 ], [ %367, %364 ]
  %367 = add nuw nsw i64 %366, 1
  %368 = getelementptr i64, ptr %320, i64 %366
  %369 = load i64, ptr %368, align 8
  %370 = add i64 %366, %293
  %371 = shl i64 %370, 3
  %372 = add i64 %371, %1272
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = icmp eq i64 %369, %374
  %376 = and i1 %365, %375
  %377 = icmp eq i64 %21, %367
  br i1 %377, label %321, label %364
378:
  %379 = phi i64 [ 0, %336 ], [ %380, %378 ]
  %380 = add nuw nsw i64 %379, 1
  %381 = add i64 %379, %293
  %382 = shl i64 %381, 3
  %383 = add i64 %382, %1272
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = getelementptr i64, ptr %342, i64 %379
  store i64 %385, ptr %386, align 8
  %387 = icmp eq i64 %21, %380
  br i1 %387, label %343, label %378
388:
  %389 = phi i64 [ %294, %343 ], [ %314, %307 ], [ %314, %321 ]
  %390 = icmp slt i64 %389, 0
  br i1 %390, label %1280, label %391
391:
  %392 = load i64, ptr %80, align 8
  %393 = add nuw nsw i64 %389, 1
  %394 = tail call i64 @llvm.smax.i64(i64 %393, i64 %392)
  store i64 %394, ptr %80, align 8
  br label %395
395:
  %396 = phi i1 [ false, %391 ], [ %1270, %285 ]
  br i1 %46, label %824, label %397
397:
  %398 = sub nsw i64 %1271, %115
  %399 = load i64, ptr %36, align 8
  %400 = load i64, ptr %83, align 8
  %401 = icmp sgt i64 %399, 4
  br i1 %401, label %402, label %492
402:
  %403 = tail call i64 @llvm.usub.sat.i64(i64 %399, i64 12)
  %404 = icmp samesign ult i64 %399, 13
  br i1 %404, label %447, label %405
405:
  %406 = phi i64 [ %444, %405 ], [ -7046029254386353131, %402 ]
  %407 = phi i64 [ %445, %405 ], [ 0, %402 ]
  %408 = shl nsw i64 %407, 3
  %409 = add nsw i64 %408, %1272
  %410 = inttoptr i64 %409 to ptr
  %411 = load <8 x i32>, ptr %410, align 8
  %412 = add i64 %409, 32
  %413 = inttoptr i64 %412 to ptr
  %414 = load <8 x i32>, ptr %413, align 8
  %415 = add i64 %409, 64
  %416 = inttoptr i64 %415 to ptr
  %417 = load <8 x i32>, ptr %416, align 8
  %418 = add <8 x i32> %411, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %419 = bitcast <8 x i32> %418 to <4 x i64>
  %420 = bitcast <8 x i32> %418 to <4 x i64>
  %421 = and <4 x i64> %420, splat (i64 4294967295)
  %422 = lshr <4 x i64> %419, splat (i64 32)
  %423 = mul nuw <4 x i64> %421, %422
  %424 = add <8 x i32> %414, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %425 = bitcast <8 x i32> %424 to <4 x i64>
  %426 = bitcast <8 x i32> %424 to <4 x i64>
  %427 = and <4 x i64> %426, splat (i64 4294967295)
  %428 = lshr <4 x i64> %425, splat (i64 32)
  %429 = mul nuw <4 x i64> %427, %428
  %430 = add <8 x i32> %417, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %431 = bitcast <8 x i32> %430 to <4 x i64>
  %432 = bitcast <8 x i32> %430 to <4 x i64>
  %433 = and <4 x i64> %432, splat (i64 4294967295)
  %434 = lshr <4 x i64> %431, splat (i64 32)
  %435 = mul nuw <4 x i64> %433, %434
  %436 = add <4 x i64> %429, %423
  %437 = add <4 x i64> %436, %435
  %438 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %437)
  %439 = xor i64 %438, %406
  %440 = zext i64 %439 to i128
  %441 = mul nuw i128 %440, 15485907386658061715
  %442 = lshr i128 %441, 64
  %443 = xor i128 %442, %441
  %444 = trunc i128 %443 to i64
  %445 = add nuw nsw i64 %407, 12
  %446 = icmp slt i64 %445, %403
  br i1 %446, label %405, label %447
447:
  %448 = phi i64 [ -7046029254386353131, %402 ], [ %444, %405 ]
  %449 = shl nsw i64 %403, 3
  %450 = add nsw i64 %449, %1272
  %451 = sub nsw i64 %399, %403
  %452 = inttoptr i64 %450 to ptr
  %453 = load <8 x i32>, ptr %452, align 8
  %454 = shl i64 %451, 2
  %455 = and i64 %454, -8
  %456 = add i64 %450, -16
  %457 = add i64 %456, %455
  %458 = inttoptr i64 %457 to ptr
  %459 = load <8 x i32>, ptr %458, align 8
  %460 = shl i64 %399, 3
  %461 = add i64 %1272, -32
  %462 = add i64 %461, %460
  %463 = inttoptr i64 %462 to ptr
  %464 = load <8 x i32>, ptr %463, align 8
  %465 = add <8 x i32> %453, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %466 = bitcast <8 x i32> %465 to <4 x i64>
  %467 = bitcast <8 x i32> %465 to <4 x i64>
  %468 = and <4 x i64> %467, splat (i64 4294967295)
  %469 = lshr <4 x i64> %466, splat (i64 32)
  %470 = mul nuw <4 x i64> %468, %469
  %471 = add <8 x i32> %459, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %472 = bitcast <8 x i32> %471 to <4 x i64>
  %473 = bitcast <8 x i32> %471 to <4 x i64>
  %474 = and <4 x i64> %473, splat (i64 4294967295)
  %475 = lshr <4 x i64> %472, splat (i64 32)
  %476 = mul nuw <4 x i64> %474, %475
  %477 = add <8 x i32> %464, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %478 = bitcast <8 x i32> %477 to <4 x i64>
  %479 = bitcast <8 x i32> %477 to <4 x i64>
  %480 = and <4 x i64> %479, splat (i64 4294967295)
  %481 = lshr <4 x i64> %478, splat (i64 32)
  %482 = mul nuw <4 x i64> %480, %481
  %483 = add <4 x i64> %476, %470
  %484 = add <4 x i64> %483, %482
  %485 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %484)
  %486 = xor i64 %485, %448
  %487 = zext i64 %486 to i128
  %488 = mul nuw i128 %487, 15485907386658061715
  %489 = lshr i128 %488, 64
  %490 = xor i128 %489, %488
  %491 = trunc i128 %490 to i64
  br label %769
492:
  %493 = add nsw i64 %399, -1
  %494 = icmp slt i64 %399, 2
  br i1 %494, label %495, label %516
495:
  %496 = phi i64 [ -7046029254386353131, %516 ], [ -7046029254386353131, %492 ], [ %546, %526 ]
  %497 = and i64 %399, 1
  %498 = icmp eq i64 %497, 0
  br i1 %498, label %505, label %499
499:
  %500 = shl i64 %493, 3
  %501 = add i64 %500, %1272
  %502 = inttoptr i64 %501 to ptr
  %503 = load i64, ptr %502, align 8
  %504 = xor i64 %503, %496
  br label %505
505:
  %506 = phi i64 [ %504, %499 ], [ %496, %495 ]
  %507 = lshr i64 %506, 32
  %508 = xor i64 %507, %506
  %509 = mul i64 %508, -2960836687051489901
  %510 = lshr i64 %509, 32
  %511 = xor i64 %510, %509
  %512 = mul i64 %511, -2960836687051489901
  %513 = lshr i64 %512, 32
  %514 = xor i64 %513, %512
  %515 = shl i64 %399, 3
  br label %769
516:
  %517 = and i64 %493, -9223372036854775807
  %518 = icmp eq i64 %517, 1
  %519 = icmp ne i64 %399, 2
  %520 = zext i1 %519 to i64
  %521 = zext i1 %518 to i64
  %522 = add nuw nsw i64 %521, %520
  %523 = icmp eq i64 %522, 0
  br i1 %523, label %495, label %524
524:
  %525 = add i64 %1272, 8
  br label %526
526:
  %527 = phi i64 [ -7046029254386353131, %524 ], [ %546, %526 ]
  %528 = phi i64 [ 0, %524 ], [ %531, %526 ]
  %529 = phi i64 [ %522, %524 ], [ %530, %526 ]
  %530 = add nsw i64 %529, -1
  %531 = add nuw nsw i64 %528, 2
  %532 = shl i64 %528, 3
  %533 = add i64 %532, %1272
  %534 = inttoptr i64 %533 to ptr
  %535 = load i64, ptr %534, align 8
  %536 = xor i64 %535, -2960836687051489901
  %537 = add i64 %525, %532
  %538 = inttoptr i64 %537 to ptr
  %539 = load i64, ptr %538, align 8
  %540 = xor i64 %539, %527
  %541 = zext i64 %536 to i128
  %542 = zext i64 %540 to i128
  %543 = mul nuw i128 %542, %541
  %544 = lshr i128 %543, 64
  %545 = xor i128 %544, %543
  %546 = trunc i128 %545 to i64
  %547 = icmp samesign ugt i64 %529, 1
  br i1 %547, label %526, label %495
548:
  %549 = icmp sgt i64 %399, 3
  br i1 %549, label %550, label %621
550:
  %551 = tail call i64 @llvm.usub.sat.i64(i64 %399, i64 12)
  %552 = icmp samesign ult i64 %399, 13
  br i1 %552, label %586, label %553
553:
  %554 = phi i64 [ %584, %553 ], [ 0, %550 ]
  %555 = phi i64 [ %583, %553 ], [ 0, %550 ]
  %556 = shl nsw i64 %554, 3
  %557 = add nsw i64 %556, %1272
  %558 = add nsw i64 %556, %777
  %559 = inttoptr i64 %557 to ptr
  %560 = load <4 x i64>, ptr %559, align 8
  %561 = add i64 %557, 32
  %562 = inttoptr i64 %561 to ptr
  %563 = load <4 x i64>, ptr %562, align 8
  %564 = add i64 %557, 64
  %565 = inttoptr i64 %564 to ptr
  %566 = load <4 x i64>, ptr %565, align 8
  %567 = inttoptr i64 %558 to ptr
  %568 = load <4 x i64>, ptr %567, align 8
  %569 = add i64 %558, 32
  %570 = inttoptr i64 %569 to ptr
  %571 = load <4 x i64>, ptr %570, align 8
  %572 = add i64 %558, 64
  %573 = inttoptr i64 %572 to ptr
  %574 = load <4 x i64>, ptr %573, align 8
  %575 = icmp ne <4 x i64> %560, %568
  %576 = icmp ne <4 x i64> %563, %571
  %577 = or <4 x i1> %575, %576
  %578 = icmp ne <4 x i64> %566, %574
  %579 = or <4 x i1> %577, %578
  %580 = bitcast <4 x i1> %579 to i4
  %581 = icmp ne i4 %580, 0
  %582 = zext i1 %581 to i64
  %583 = or i64 %555, %582
  %584 = add nuw nsw i64 %554, 12
  %585 = icmp slt i64 %584, %551
  br i1 %585, label %553, label %586
586:
  %587 = phi i64 [ 0, %550 ], [ %583, %553 ]
  %588 = shl nsw i64 %551, 3
  %589 = add nsw i64 %588, %1272
  %590 = add nsw i64 %777, %588
  %591 = sub nsw i64 %399, %551
  %592 = add nsw i64 %591, -4
  %593 = inttoptr i64 %589 to ptr
  %594 = load <4 x i64>, ptr %593, align 8
  %595 = shl i64 %592, 2
  %596 = and i64 %595, -8
  %597 = add i64 %596, %589
  %598 = inttoptr i64 %597 to ptr
  %599 = load <4 x i64>, ptr %598, align 8
  %600 = shl i64 %592, 3
  %601 = add i64 %600, %589
  %602 = inttoptr i64 %601 to ptr
  %603 = load <4 x i64>, ptr %602, align 8
  %604 = inttoptr i64 %590 to ptr
  %605 = load <4 x i64>, ptr %604, align 8
  %606 = add i64 %590, %596
  %607 = inttoptr i64 %606 to ptr
  %608 = load <4 x i64>, ptr %607, align 8
  %609 = add i64 %590, %600
  %610 = inttoptr i64 %609 to ptr
  %611 = load <4 x i64>, ptr %610, align 8
  %612 = icmp ne <4 x i64> %594, %605
  %613 = icmp ne <4 x i64> %599, %608
  %614 = or <4 x i1> %612, %613
  %615 = icmp ne <4 x i64> %603, %611
  %616 = or <4 x i1> %614, %615
  %617 = bitcast <4 x i1> %616 to i4
  %618 = icmp ne i4 %617, 0
  %619 = zext i1 %618 to i64
  %620 = or i64 %587, %619
  br label %784
621:
  %622 = and i64 %399, 2
  %623 = icmp eq i64 %622, 0
  br i1 %623, label %632, label %624
624:
  %625 = inttoptr i64 %1272 to ptr
  %626 = load <2 x i64>, ptr %625, align 8
  %627 = inttoptr i64 %777 to ptr
  %628 = load <2 x i64>, ptr %627, align 8
  %629 = icmp ne <2 x i64> %626, %628
  %630 = bitcast <2 x i1> %629 to i2
  %631 = zext i2 %630 to i64
  br label %632
632:
  %633 = phi i64 [ 16, %624 ], [ 0, %621 ]
  %634 = phi i64 [ %631, %624 ], [ 0, %621 ]
  %635 = and i64 %399, 1
  %636 = icmp eq i64 %635, 0
  br i1 %636, label %784, label %637
637:
  %638 = add i64 %633, %1272
  %639 = inttoptr i64 %638 to ptr
  %640 = load i64, ptr %639, align 8
  %641 = add i64 %633, %777
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = icmp ne i64 %640, %643
  %645 = zext i1 %644 to i64
  %646 = or i64 %634, %645
  br label %784
647:
  %648 = load i64, ptr %85, align 8
  %649 = sub nsw i64 0, %780
  %650 = shl i64 %398, 3
  %651 = add i64 %648, %650
  %652 = inttoptr i64 %651 to ptr
  store i64 %649, ptr %652, align 8
  br label %976
653:
  %654 = load i64, ptr %86, align 8
  %655 = mul nsw i64 %770, %398
  %656 = add nsw i64 %654, %655
  %657 = load i64, ptr %44, align 8
  %658 = load i64, ptr %87, align 8
  %659 = inttoptr i64 %657 to ptr
  %660 = tail call i64 %659(i64 %1272, i64 %656, i64 %658)
  %661 = load i64, ptr %87, align 8
  %662 = add i64 %661, 80
  %663 = inttoptr i64 %662 to ptr
  %664 = load i64, ptr %663, align 8
  %665 = load i64, ptr %88, align 8
  br i1 %89, label %671, label %721
666:
  %667 = and i64 %732, %90
  %668 = freeze i64 %667
  %669 = icmp slt i64 %668, 0
  %670 = select i1 %669, i64 %28, i64 0
  br label %671
671:
  %672 = phi i64 [ 0, %653 ], [ %668, %666 ]
  %673 = phi i64 [ 0, %653 ], [ %670, %666 ]
  %674 = getelementptr i64, ptr %27, i64 %672
  %675 = getelementptr i64, ptr %674, i64 %673
  %676 = load i64, ptr %675, align 8
  %677 = icmp eq i64 %676, 0
  br i1 %677, label %702, label %678
678:
  %679 = phi i64 [ %695, %693 ], [ %672, %671 ]
  %680 = icmp slt i64 %679, 0
  %681 = select i1 %680, i64 %28, i64 0
  %682 = getelementptr i64, ptr %27, i64 %679
  %683 = getelementptr i64, ptr %682, i64 %681
  %684 = load i64, ptr %683, align 8
  %685 = add nsw i64 %684, -1
  br i1 %89, label %756, label %686
686:
  %687 = icmp sgt i64 %684, 0
  %688 = select i1 %687, i64 0, i64 %25
  %689 = add i64 %688, %685
  %690 = mul i64 %689, %26
  %691 = getelementptr i64, ptr %24, i64 %690
  br label %734
692:
  br i1 %745, label %756, label %693
693:
  %694 = add nsw i64 %679, 1
  %695 = and i64 %694, %90
  %696 = icmp slt i64 %695, 0
  %697 = select i1 %696, i64 %28, i64 0
  %698 = getelementptr i64, ptr %27, i64 %695
  %699 = getelementptr i64, ptr %698, i64 %697
  %700 = load i64, ptr %699, align 8
  %701 = icmp eq i64 %700, 0
  br i1 %701, label %704, label %678
702:
  %703 = icmp eq i64 %665, %25
  br i1 %703, label %1280, label %706
704:
  %705 = icmp eq i64 %665, %25
  br i1 %705, label %1280, label %707
706:
  br i1 %89, label %714, label %707
707:
  %708 = phi i64 [ %672, %706 ], [ %695, %704 ]
  %709 = icmp slt i64 %665, 0
  %710 = select i1 %709, i64 %25, i64 0
  %711 = add i64 %710, %665
  %712 = mul i64 %711, %26
  %713 = getelementptr i64, ptr %24, i64 %712
  br label %747
714:
  %715 = phi i64 [ %672, %706 ], [ %708, %747 ]
  %716 = add nsw i64 %665, 1
  %717 = icmp slt i64 %715, 0
  %718 = select i1 %717, i64 %28, i64 0
  %719 = getelementptr i64, ptr %27, i64 %715
  %720 = getelementptr i64, ptr %719, i64 %718
  store i64 %716, ptr %720, align 8
  br label %756
721:
  %722 = phi i64 [ %732, %721 ], [ 0, %653 ]
  %723 = phi i64 [ %724, %721 ], [ 0, %653 ]
  %724 = add nuw nsw i64 %723, 1
  %725 = shl i64 %723, 3
  %726 = add i64 %725, %664
  %727 = inttoptr i64 %726 to ptr
  %728 = load i64, ptr %727, align 8
  %729 = xor i64 %728, %722
  %730 = mul i64 %729, -7046029254386353131
  %731 = lshr i64 %730, 29
  %732 = xor i64 %731, %730
  %733 = icmp eq i64 %26, %724
  br i1 %733, label %666, label %721
734:
  %735 = phi i1 [ true, %686 ], [ %745, %734 ]
  %736 = phi i64 [ 0, %686 ], [ %737, %734 ]
  %737 = add nuw nsw i64 %736, 1
  %738 = getelementptr i64, ptr %691, i64 %736
  %739 = load i64, ptr %738, align 8
  %740 = shl i64 %736, 3
  %741 = add i64 %740, %664
  %742 = inttoptr i64 %741 to ptr
  %743 = load i64, ptr %742, align 8
  %744 = icmp eq i64 %739, %743
  %745 = and i1 %735, %744
  %746 = icmp eq i64 %26, %737
  br i1 %746, label %692, label %734
747:
  %748 = phi i64 [ 0, %707 ], [ %749, %747 ]
  %749 = add nuw nsw i64 %748, 1
  %750 = shl i64 %748, 3
  %751 = add i64 %750, %664
  %752 = inttoptr i64 %751 to ptr
  %753 = load i64, ptr %752, align 8
  %754 = getelementptr i64, ptr %713, i64 %748
  store i64 %753, ptr %754, align 8
  %755 = icmp eq i64 %26, %749
  br i1 %755, label %714, label %747
756:
  %757 = phi i64 [ %665, %714 ], [ %685, %678 ], [ %685, %692 ]
  %758 = icmp slt i64 %757, 0
  br i1 %758, label %1280, label %759
759:
  %760 = load i64, ptr %88, align 8
  %761 = add nuw nsw i64 %757, 1
  %762 = tail call i64 @llvm.smax.i64(i64 %761, i64 %760)
  store i64 %762, ptr %88, align 8
  %763 = icmp slt i64 %1271, 0
  %764 = select i1 %763, i64 %13, i64 0
  %765 = getelementptr i32, ptr %12, i64 %1271
  %766 = getelementptr i32, ptr %765, i64 %764
  %767 = trunc i64 %757 to i32
  store i32 %767, ptr %766, align 4
  %768 = icmp sgt i64 %399, 3
  br i1 %768, label %787, label %798
769:
  %770 = phi i64 [ %460, %447 ], [ %515, %505 ]
  %771 = phi i64 [ %491, %447 ], [ %514, %505 ]
  %772 = or i64 %771, 4294967296
  %773 = load i64, ptr %84, align 8
  %774 = and i64 %772, %773
  %775 = add i64 %770, 8
  %776 = mul i64 %774, %775
  %777 = add nsw i64 %776, %400
  %778 = add i64 %777, %770
  %779 = inttoptr i64 %778 to ptr
  %780 = load i64, ptr %779, align 8
  %781 = icmp slt i64 %780, 1
  %782 = icmp sgt i64 %780, %1271
  %783 = select i1 %781, i1 true, i1 %782
  br i1 %783, label %653, label %548
784:
  %785 = phi i64 [ %620, %586 ], [ %646, %637 ], [ %634, %632 ]
  %786 = icmp eq i64 %785, 0
  br i1 %786, label %647, label %653
787:
  %788 = phi i64 [ %795, %787 ], [ 0, %759 ]
  %789 = shl nsw i64 %788, 3
  %790 = add nsw i64 %789, %1272
  %791 = add nsw i64 %789, %777
  %792 = inttoptr i64 %790 to ptr
  %793 = load <4 x i64>, ptr %792, align 8
  %794 = inttoptr i64 %791 to ptr
  store <4 x i64> %793, ptr %794, align 8
  %795 = add nuw nsw i64 %788, 4
  %796 = add nuw nsw i64 %788, 8
  %797 = icmp sgt i64 %796, %399
  br i1 %797, label %798, label %787
798:
  %799 = phi i64 [ 0, %759 ], [ %795, %787 ]
  %800 = and i64 %399, 2
  %801 = icmp eq i64 %800, 0
  br i1 %801, label %810, label %802
802:
  %803 = shl nsw i64 %799, 3
  %804 = add nsw i64 %803, %1272
  %805 = add nsw i64 %803, %777
  %806 = inttoptr i64 %804 to ptr
  %807 = load <2 x i64>, ptr %806, align 8
  %808 = inttoptr i64 %805 to ptr
  store <2 x i64> %807, ptr %808, align 8
  %809 = add nsw i64 %799, 2
  br label %810
810:
  %811 = phi i64 [ %809, %802 ], [ %799, %798 ]
  %812 = and i64 %399, 1
  %813 = icmp eq i64 %812, 0
  br i1 %813, label %821, label %814
814:
  %815 = shl i64 %811, 3
  %816 = add i64 %815, %1272
  %817 = inttoptr i64 %816 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = add i64 %815, %777
  %820 = inttoptr i64 %819 to ptr
  store i64 %818, ptr %820, align 8
  br label %821
821:
  %822 = add nsw i64 %1271, 1
  store i64 %822, ptr %779, align 8
  %823 = icmp slt i64 %656, 0
  br i1 %823, label %1280, label %824
824:
  %825 = phi i64 [ %656, %821 ], [ %1272, %395 ]
  %826 = icmp eq i64 %825, 0
  br i1 %826, label %976, label %827
827:
  br i1 %91, label %828, label %909
828:
  br i1 %71, label %829, label %871
829:
  %830 = phi i64 [ %869, %829 ], [ 0, %828 ]
  %831 = phi i64 [ %868, %829 ], [ -7046029254386353131, %828 ]
  %832 = shl nsw i64 %830, 3
  %833 = add nsw i64 %832, %825
  %834 = inttoptr i64 %833 to ptr
  %835 = load <8 x i32>, ptr %834, align 8
  %836 = add i64 %833, 32
  %837 = inttoptr i64 %836 to ptr
  %838 = load <8 x i32>, ptr %837, align 8
  %839 = add i64 %833, 64
  %840 = inttoptr i64 %839 to ptr
  %841 = load <8 x i32>, ptr %840, align 8
  %842 = add <8 x i32> %835, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %843 = bitcast <8 x i32> %842 to <4 x i64>
  %844 = bitcast <8 x i32> %842 to <4 x i64>
  %845 = and <4 x i64> %844, splat (i64 4294967295)
  %846 = lshr <4 x i64> %843, splat (i64 32)
  %847 = mul nuw <4 x i64> %845, %846
  %848 = add <8 x i32> %838, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %849 = bitcast <8 x i32> %848 to <4 x i64>
  %850 = bitcast <8 x i32> %848 to <4 x i64>
  %851 = and <4 x i64> %850, splat (i64 4294967295)
  %852 = lshr <4 x i64> %849, splat (i64 32)
  %853 = mul nuw <4 x i64> %851, %852
  %854 = add <8 x i32> %841, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %855 = bitcast <8 x i32> %854 to <4 x i64>
  %856 = bitcast <8 x i32> %854 to <4 x i64>
  %857 = and <4 x i64> %856, splat (i64 4294967295)
  %858 = lshr <4 x i64> %855, splat (i64 32)
  %859 = mul nuw <4 x i64> %857, %858
  %860 = add <4 x i64> %853, %847
  %861 = add <4 x i64> %860, %859
  %862 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %861)
  %863 = xor i64 %862, %831
  %864 = zext i64 %863 to i128
  %865 = mul nuw i128 %864, 15485907386658061715
  %866 = lshr i128 %865, 64
  %867 = xor i128 %866, %865
  %868 = trunc i128 %867 to i64
  %869 = add nuw nsw i64 %830, 12
  %870 = icmp slt i64 %869, %70
  br i1 %870, label %829, label %871
871:
  %872 = phi i64 [ -7046029254386353131, %828 ], [ %868, %829 ]
  %873 = add nsw i64 %825, %72
  %874 = inttoptr i64 %873 to ptr
  %875 = load <8 x i32>, ptr %874, align 8
  %876 = add i64 %103, %873
  %877 = inttoptr i64 %876 to ptr
  %878 = load <8 x i32>, ptr %877, align 8
  %879 = add i64 %105, %825
  %880 = inttoptr i64 %879 to ptr
  %881 = load <8 x i32>, ptr %880, align 8
  %882 = add <8 x i32> %875, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %883 = bitcast <8 x i32> %882 to <4 x i64>
  %884 = bitcast <8 x i32> %882 to <4 x i64>
  %885 = and <4 x i64> %884, splat (i64 4294967295)
  %886 = lshr <4 x i64> %883, splat (i64 32)
  %887 = mul nuw <4 x i64> %885, %886
  %888 = add <8 x i32> %878, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %889 = bitcast <8 x i32> %888 to <4 x i64>
  %890 = bitcast <8 x i32> %888 to <4 x i64>
  %891 = and <4 x i64> %890, splat (i64 4294967295)
  %892 = lshr <4 x i64> %889, splat (i64 32)
  %893 = mul nuw <4 x i64> %891, %892
  %894 = add <8 x i32> %881, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %895 = bitcast <8 x i32> %894 to <4 x i64>
  %896 = bitcast <8 x i32> %894 to <4 x i64>
  %897 = and <4 x i64> %896, splat (i64 4294967295)
  %898 = lshr <4 x i64> %895, splat (i64 32)
  %899 = mul nuw <4 x i64> %897, %898
  %900 = add <4 x i64> %893, %887
  %901 = add <4 x i64> %900, %899
  %902 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %901)
  %903 = xor i64 %902, %872
  %904 = zext i64 %903 to i128
  %905 = mul nuw i128 %904, 15485907386658061715
  %906 = lshr i128 %905, 64
  %907 = xor i128 %906, %905
  %908 = trunc i128 %907 to i64
  br label %951
909:
  br i1 %108, label %910, label %927
910:
  %911 = phi i64 [ -7046029254386353131, %909 ], [ %949, %929 ]
  br i1 %69, label %917, label %912
912:
  %913 = add i64 %825, %100
  %914 = inttoptr i64 %913 to ptr
  %915 = load i64, ptr %914, align 8
  %916 = xor i64 %915, %911
  br label %917
917:
  %918 = phi i64 [ %916, %912 ], [ %911, %910 ]
  %919 = lshr i64 %918, 32
  %920 = xor i64 %919, %918
  %921 = mul i64 %920, -2960836687051489901
  %922 = lshr i64 %921, 32
  %923 = xor i64 %922, %921
  %924 = mul i64 %923, -2960836687051489901
  %925 = lshr i64 %924, 32
  %926 = xor i64 %925, %924
  br label %951
927:
  %928 = add i64 %825, 8
  br label %929
929:
  %930 = phi i64 [ -7046029254386353131, %927 ], [ %949, %929 ]
  %931 = phi i64 [ 0, %927 ], [ %934, %929 ]
  %932 = phi i64 [ %99, %927 ], [ %933, %929 ]
  %933 = add nsw i64 %932, -1
  %934 = add nuw nsw i64 %931, 2
  %935 = shl i64 %931, 3
  %936 = add i64 %935, %825
  %937 = inttoptr i64 %936 to ptr
  %938 = load i64, ptr %937, align 8
  %939 = xor i64 %938, -2960836687051489901
  %940 = add i64 %928, %935
  %941 = inttoptr i64 %940 to ptr
  %942 = load i64, ptr %941, align 8
  %943 = xor i64 %942, %930
  %944 = zext i64 %939 to i128
  %945 = zext i64 %943 to i128
  %946 = mul nuw i128 %945, %944
  %947 = lshr i128 %946, 64
  %948 = xor i128 %947, %946
  %949 = trunc i128 %948 to i64
  %950 = icmp sgt i64 %932, 1
  br i1 %950, label %929, label %910
951:
  %952 = phi i64 [ %908, %871 ], [ %926, %917 ]
  %953 = or i64 %952, 4294967296
  %954 = load i64, ptr %106, align 8
  %955 = sub nsw i64 %1271, %115
  %956 = shl i64 %955, 3
  %957 = add i64 %954, %956
  %958 = inttoptr i64 %957 to ptr
  store i64 %953, ptr %958, align 8
  %959 = load i64, ptr %85, align 8
  %960 = add i64 %959, %956
  %961 = inttoptr i64 %960 to ptr
  store i64 %825, ptr %961, align 8
  %962 = and i64 %952, 4294967295
  %963 = mul i64 %962, %1
  %964 = lshr i64 %963, 32
  %965 = mul i64 %964, %2
  %966 = getelementptr i64, ptr %0, i64 %965
  %967 = getelementptr i8, ptr %966, i64 104
  %968 = load i64, ptr %967, align 8
  %969 = sub nsw i64 64, %968
  %970 = lshr i64 %953, %969
  %971 = shl nsw i64 %970, 6
  %972 = getelementptr i8, ptr %966, i64 96
  %973 = load i64, ptr %972, align 8
  %974 = add nsw i64 %971, %973
  %975 = inttoptr i64 %974 to ptr
  tail call void @llvm.prefetch.p0(ptr %975, i32 0, i32 3, i32 1)
  br label %976
976:
  %977 = add nsw i64 %1271, 1
  br label %1254
978:
  %979 = zext i1 %1256 to i8
  br label %980
980:
  %981 = phi i64 [ %120, %1260 ], [ %1255, %978 ], [ %120, %1258 ]
  %982 = phi i8 [ 1, %1260 ], [ %979, %978 ], [ 1, %1258 ]
  %983 = icmp slt i64 %119, 0
  %984 = select i1 %983, i64 %18, i64 0
  %985 = getelementptr i8, ptr %17, i64 %119
  %986 = getelementptr i8, ptr %985, i64 %984
  store i8 %982, ptr %986, align 1
  %987 = add nsw i64 %119, 1
  %988 = icmp slt i64 %119, -1
  %989 = select i1 %988, i64 %9, i64 0
  %990 = getelementptr i64, ptr %8, i64 %987
  %991 = getelementptr i64, ptr %990, i64 %989
  store i64 %981, ptr %991, align 8
  %992 = load i64, ptr %51, align 8
  %993 = icmp slt i64 %987, %992
  %994 = icmp slt i64 %197, 512
  %995 = select i1 %993, i1 %994, i1 false
  br i1 %995, label %118, label %996
996:
  %997 = phi i64 [ %110, %109 ], [ %119, %189 ], [ %987, %980 ]
  %998 = phi i64 [ %115, %109 ], [ %120, %189 ], [ %981, %980 ]
  %999 = load i64, ptr %0, align 8
  %1000 = sub nsw i64 %998, %115
  %1001 = icmp slt i64 %1000, 1
  br i1 %1001, label %1249, label %1002
1002:
  %1003 = load i64, ptr %106, align 8
  br label %1194
1004:
  %1005 = shl nsw i64 %999, 3
  %1006 = icmp sgt i64 %999, 3
  %1007 = and i64 %999, 2
  %1008 = icmp eq i64 %1007, 0
  %1009 = and i64 %999, 1
  %1010 = icmp eq i64 %1009, 0
  %1011 = tail call i64 @llvm.usub.sat.i64(i64 %999, i64 12)
  %1012 = icmp sgt i64 %1011, 0
  %1013 = shl nsw i64 %1011, 3
  %1014 = sub nsw i64 %999, %1011
  %1015 = add nsw i64 %1014, -4
  %1016 = shl i64 %1015, 2
  %1017 = and i64 %1016, -8
  %1018 = shl i64 %1015, 3
  br label %1239
1019:
  %1020 = xor i64 %1247, -1
  %1021 = getelementptr i32, ptr %10, i64 %1020
  %1022 = load i32, ptr %1021, align 4
  %1023 = icmp slt i64 %1242, 0
  %1024 = select i1 %1023, i64 %11, i64 0
  %1025 = getelementptr i32, ptr %10, i64 %1242
  %1026 = getelementptr i32, ptr %1025, i64 %1024
  store i32 %1022, ptr %1026, align 4
  %1027 = getelementptr i32, ptr %12, i64 %1020
  %1028 = load i32, ptr %1027, align 4
  %1029 = select i1 %1023, i64 %13, i64 0
  br label %1187
1030:
  %1031 = load i64, ptr %106, align 8
  %1032 = add i64 %1031, %1244
  %1033 = inttoptr i64 %1032 to ptr
  %1034 = load i64, ptr %1033, align 8
  %1035 = and i64 %1034, 4294967295
  %1036 = mul i64 %1035, %1
  %1037 = lshr i64 %1036, 32
  %1038 = mul i64 %1037, %2
  %1039 = getelementptr i64, ptr %0, i64 %1038
  %1040 = getelementptr i8, ptr %1039, i64 96
  %1041 = load i64, ptr %1040, align 8
  %1042 = getelementptr i8, ptr %1039, i64 104
  %1043 = load i64, ptr %1042, align 8
  %1044 = getelementptr i8, ptr %1039, i64 64
  %1045 = load i64, ptr %1044, align 8
  %1046 = shl i64 64, %1043
  %1047 = add nsw i64 %1046, -1
  %1048 = sub nsw i64 64, %1043
  %1049 = lshr i64 %1034, %1048
  %1050 = shl nsw i64 %1049, 6
  %1051 = lshr i64 %1034, 32
  %1052 = trunc nuw i64 %1051 to i32
  %1053 = insertelement <8 x i32> poison, i32 %1052, i64 0
  %1054 = shufflevector <8 x i32> %1053, <8 x i32> poison, <8 x i32> zeroinitializer
  %1055 = inttoptr i64 %1247 to ptr
  %1056 = add nuw nsw i64 %1247, %1013
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = add i64 %1056, %1017
  %1059 = inttoptr i64 %1058 to ptr
  %1060 = add i64 %1056, %1018
  %1061 = inttoptr i64 %1060 to ptr
  br label %1062
1062:
  %1063 = phi i64 [ %1050, %1030 ], [ %1172, %1170 ]
  %1064 = add nsw i64 %1063, %1041
  %1065 = inttoptr i64 %1064 to ptr
  %1066 = load <16 x i32>, ptr %1065, align 64
  %1067 = shufflevector <16 x i32> %1066, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1068 = icmp eq <8 x i32> %1067, %1054
  %1069 = bitcast <8 x i1> %1068 to i8
  %1070 = icmp eq i8 %1069, 0
  br i1 %1070, label %1166, label %1071
1071:
  %1072 = zext i8 %1069 to i64
  br label %1073
1073:
  %1074 = phi i64 [ %1164, %1162 ], [ %1072, %1071 ]
  %1075 = tail call i64 @llvm.cttz.i64(i64 %1074, i1 false)
  %1076 = shl nuw nsw i64 %1075, 3
  %1077 = add i64 %1076, %1064
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = and i64 %1079, 4294967295
  %1081 = add nsw i64 %1080, -1
  %1082 = mul nsw i64 %1005, %1081
  %1083 = add nsw i64 %1082, %1045
  br i1 %1006, label %1084, label %1141
1084:
  br i1 %1012, label %1085, label %1118
1085:
  %1086 = phi i64 [ %1115, %1085 ], [ 0, %1084 ]
  %1087 = phi i64 [ %1116, %1085 ], [ 0, %1084 ]
  %1088 = shl nsw i64 %1087, 3
  %1089 = add nsw i64 %1088, %1083
  %1090 = add nuw nsw i64 %1088, %1247
  %1091 = inttoptr i64 %1089 to ptr
  %1092 = load <4 x i64>, ptr %1091, align 8
  %1093 = add i64 %1089, 32
  %1094 = inttoptr i64 %1093 to ptr
  %1095 = load <4 x i64>, ptr %1094, align 8
  %1096 = add i64 %1089, 64
  %1097 = inttoptr i64 %1096 to ptr
  %1098 = load <4 x i64>, ptr %1097, align 8
  %1099 = inttoptr i64 %1090 to ptr
  %1100 = load <4 x i64>, ptr %1099, align 8
  %1101 = add nuw i64 %1090, 32
  %1102 = inttoptr i64 %1101 to ptr
  %1103 = load <4 x i64>, ptr %1102, align 8
  %1104 = add nuw i64 %1090, 64
  %1105 = inttoptr i64 %1104 to ptr
  %1106 = load <4 x i64>, ptr %1105, align 8
  %1107 = icmp ne <4 x i64> %1092, %1100
  %1108 = icmp ne <4 x i64> %1095, %1103
  %1109 = or <4 x i1> %1107, %1108
  %1110 = icmp ne <4 x i64> %1098, %1106
  %1111 = or <4 x i1> %1109, %1110
  %1112 = bitcast <4 x i1> %1111 to i4
  %1113 = icmp ne i4 %1112, 0
  %1114 = zext i1 %1113 to i64
  %1115 = or i64 %1086, %1114
  %1116 = add nuw nsw i64 %1087, 12
  %1117 = icmp slt i64 %1116, %1011
  br i1 %1117, label %1085, label %1118
1118:
  %1119 = phi i64 [ 0, %1084 ], [ %1115, %1085 ]
  %1120 = add nsw i64 %1083, %1013
  %1121 = inttoptr i64 %1120 to ptr
  %1122 = load <4 x i64>, ptr %1121, align 8
  %1123 = add i64 %1120, %1017
  %1124 = inttoptr i64 %1123 to ptr
  %1125 = load <4 x i64>, ptr %1124, align 8
  %1126 = add i64 %1120, %1018
  %1127 = inttoptr i64 %1126 to ptr
  %1128 = load <4 x i64>, ptr %1127, align 8
  %1129 = load <4 x i64>, ptr %1057, align 8
  %1130 = load <4 x i64>, ptr %1059, align 8
  %1131 = load <4 x i64>, ptr %1061, align 8
  %1132 = icmp ne <4 x i64> %1122, %1129
  %1133 = icmp ne <4 x i64> %1125, %1130
  %1134 = or <4 x i1> %1132, %1133
  %1135 = icmp ne <4 x i64> %1128, %1131
  %1136 = or <4 x i1> %1134, %1135
  %1137 = bitcast <4 x i1> %1136 to i4
  %1138 = icmp ne i4 %1137, 0
  %1139 = zext i1 %1138 to i64
  %1140 = or i64 %1119, %1139
  br label %1173
1141:
  br i1 %1008, label %1149, label %1142
1142:
  %1143 = inttoptr i64 %1083 to ptr
  %1144 = load <2 x i64>, ptr %1143, align 8
  %1145 = load <2 x i64>, ptr %1055, align 8
  %1146 = icmp ne <2 x i64> %1144, %1145
  %1147 = bitcast <2 x i1> %1146 to i2
  %1148 = zext i2 %1147 to i64
  br label %1149
1149:
  %1150 = phi i64 [ %1148, %1142 ], [ 0, %1141 ]
  %1151 = phi i64 [ 16, %1142 ], [ 0, %1141 ]
  br i1 %1010, label %1173, label %1152
1152:
  %1153 = add i64 %1151, %1083
  %1154 = inttoptr i64 %1153 to ptr
  %1155 = load i64, ptr %1154, align 8
  %1156 = add nuw i64 %1151, %1247
  %1157 = inttoptr i64 %1156 to ptr
  %1158 = load i64, ptr %1157, align 8
  %1159 = icmp ne i64 %1155, %1158
  %1160 = zext i1 %1159 to i64
  %1161 = or i64 %1150, %1160
  br label %1173
1162:
  %1163 = add nsw i64 %1074, -1
  %1164 = and i64 %1163, %1074
  %1165 = icmp eq i64 %1164, 0
  br i1 %1165, label %1166, label %1073
1166:
  %1167 = icmp eq <8 x i32> %1067, zeroinitializer
  %1168 = bitcast <8 x i1> %1167 to i8
  %1169 = icmp eq i8 %1168, 0
  br i1 %1169, label %1170, label %1183
1170:
  %1171 = add nsw i64 %1063, 64
  %1172 = and i64 %1171, %1047
  br label %1062
1173:
  %1174 = phi i64 [ %1140, %1118 ], [ %1161, %1152 ], [ %1150, %1149 ]
  %1175 = icmp eq i64 %1174, 0
  br i1 %1175, label %1176, label %1162
1176:
  %1177 = icmp eq i64 %1080, 0
  br i1 %1177, label %1183, label %1178
1178:
  %1179 = getelementptr i64, ptr %3, i64 %1037
  %1180 = load i64, ptr %1179, align 8
  %1181 = add nsw i64 %1180, %1081
  %1182 = trunc i64 %1181 to i32
  br label %1183
1183:
  %1184 = phi i32 [ %1182, %1178 ], [ -1, %1176 ], [ -1, %1166 ]
  %1185 = icmp slt i64 %1242, 0
  %1186 = select i1 %1185, i64 %11, i64 0
  br label %1187
1187:
  %1188 = phi ptr [ %10, %1183 ], [ %12, %1019 ]
  %1189 = phi i64 [ %1186, %1183 ], [ %1029, %1019 ]
  %1190 = phi i32 [ %1184, %1183 ], [ %1028, %1019 ]
  %1191 = getelementptr i32, ptr %1188, i64 %1242
  %1192 = getelementptr i32, ptr %1191, i64 %1189
  store i32 %1190, ptr %1192, align 4
  %1193 = icmp eq i64 %1000, %1241
  br i1 %1193, label %1249, label %1239
1194:
  %1195 = phi i64 [ 0, %1002 ], [ %1196, %1194 ]
  %1196 = add nuw nsw i64 %1195, 1
  %1197 = shl i64 %1195, 3
  %1198 = add i64 %1197, %1003
  %1199 = inttoptr i64 %1198 to ptr
  %1200 = load i64, ptr %1199, align 8
  %1201 = and i64 %1200, 4294967295
  %1202 = mul i64 %1201, %1
  %1203 = lshr i64 %1202, 32
  %1204 = mul i64 %1203, %2
  %1205 = getelementptr i64, ptr %0, i64 %1204
  %1206 = getelementptr i8, ptr %1205, i64 104
  %1207 = load i64, ptr %1206, align 8
  %1208 = sub nsw i64 64, %1207
  %1209 = lshr i64 %1200, %1208
  %1210 = shl nsw i64 %1209, 6
  %1211 = getelementptr i8, ptr %1205, i64 96
  %1212 = load i64, ptr %1211, align 8
  %1213 = add nsw i64 %1210, %1212
  %1214 = inttoptr i64 %1213 to ptr
  %1215 = load <16 x i32>, ptr %1214, align 64
  %1216 = shufflevector <16 x i32> %1215, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1217 = lshr i64 %1200, 32
  %1218 = trunc nuw i64 %1217 to i32
  %1219 = insertelement <8 x i32> poison, i32 %1218, i64 0
  %1220 = shufflevector <8 x i32> %1219, <8 x i32> poison, <8 x i32> zeroinitializer
  %1221 = icmp eq <8 x i32> %1216, %1220
  %1222 = bitcast <8 x i1> %1221 to i8
  %1223 = zext i8 %1222 to i64
  %1224 = tail call i64 @llvm.cttz.i64(i64 %1223, i1 false)
  %1225 = shl nuw nsw i64 %1224, 3
  %1226 = and i64 %1225, 56
  %1227 = add i64 %1226, %1213
  %1228 = inttoptr i64 %1227 to ptr
  %1229 = load i64, ptr %1228, align 8
  %1230 = getelementptr i8, ptr %1205, i64 64
  %1231 = load i64, ptr %1230, align 8
  %1232 = shl i64 %1229, 3
  %1233 = and i64 %1232, 34359738360
  %1234 = add nsw i64 %1233, -8
  %1235 = mul nsw i64 %1234, %999
  %1236 = add nsw i64 %1235, %1231
  %1237 = inttoptr i64 %1236 to ptr
  tail call void @llvm.prefetch.p0(ptr %1237, i32 0, i32 3, i32 1)
  %1238 = icmp eq i64 %1000, %1196
  br i1 %1238, label %1004, label %1194
1239:
  %1240 = phi i64 [ 0, %1004 ], [ %1241, %1187 ]
  %1241 = add nuw nsw i64 %1240, 1
  %1242 = add nsw i64 %1240, %115
  %1243 = load i64, ptr %85, align 8
  %1244 = shl i64 %1240, 3
  %1245 = add i64 %1243, %1244
  %1246 = inttoptr i64 %1245 to ptr
  %1247 = load i64, ptr %1246, align 8
  %1248 = icmp slt i64 %1247, 0
  br i1 %1248, label %1019, label %1030
1249:
  %1250 = load i64, ptr %51, align 8
  %1251 = icmp slt i64 %997, %1250
  br i1 %1251, label %109, label %1252
1252:
  %1253 = phi i64 [ %47, %31 ], [ %997, %1249 ]
  store i64 %1253, ptr %29, align 8
  br label %1280
1254:
  %1255 = phi i64 [ %977, %976 ], [ %1271, %1277 ]
  %1256 = phi i1 [ %396, %976 ], [ %1270, %1277 ]
  %1257 = icmp sgt i64 %1273, 1
  br i1 %1257, label %1269, label %978
1258:
  %1259 = xor i1 %64, %199
  br i1 %1259, label %980, label %1260
1260:
  %1261 = srem i64 %198, %43
  %1262 = sub nsw i64 0, %1261
  %1263 = select i1 %199, i64 %1261, i64 %1262
  %1264 = icmp sgt i64 %1263, 0
  %1265 = sdiv i64 %198, %43
  %1266 = zext i1 %1264 to i64
  %1267 = add i64 %1265, %1266
  %1268 = icmp sgt i64 %1267, 0
  br i1 %1268, label %1269, label %980
1269:
  %1270 = phi i1 [ %1256, %1254 ], [ true, %1260 ]
  %1271 = phi i64 [ %1255, %1254 ], [ %120, %1260 ]
  %1272 = phi i64 [ %1275, %1254 ], [ %196, %1260 ]
  %1273 = phi i64 [ %1274, %1254 ], [ %1267, %1260 ]
  %1274 = add nsw i64 %1273, -1
  %1275 = add i64 %1272, %43
  %1276 = load i64, ptr %58, align 8
  br i1 %65, label %200, label %263
1277:
  %1278 = phi i64 [ %262, %234 ], [ %284, %275 ], [ %274, %272 ]
  %1279 = icmp eq i64 %1278, 0
  br i1 %1279, label %1254, label %285
1280:
  %1281 = phi i64 [ -3, %388 ], [ 0, %1252 ], [ -2, %191 ], [ -4, %821 ], [ -4, %702 ], [ -4, %704 ], [ -4, %756 ], [ -3, %333 ], [ -3, %331 ], [ -1, %193 ], [ -1, %118 ]
  ret i64 %1281
}
define noundef i64 @find_depths(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp eq i64 %7, 0
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %5, 1
  %12 = getelementptr i8, ptr %2, i64 8
  br label %13
13:
  %14 = phi i64 [ %60, %59 ], [ %7, %10 ]
  br i1 %11, label %59, label %62
15:
  %16 = phi i64 [ %52, %50 ], [ %67, %62 ]
  %17 = phi i64 [ %53, %50 ], [ %63, %62 ]
  %18 = icmp slt i64 %16, 0
  %19 = select i1 %18, i64 %1, i64 0
  %20 = getelementptr i64, ptr %0, i64 %16
  %21 = getelementptr i64, ptr %20, i64 %19
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 4294967295
  br i1 %23, label %50, label %24
24:
  %25 = load i64, ptr %12, align 8
  %26 = icmp slt i64 %22, %25
  br i1 %26, label %34, label %27
27:
  %28 = phi i64 [ %29, %27 ], [ 0, %24 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = getelementptr i64, ptr %2, i64 %28
  %31 = getelementptr i8, ptr %30, i64 16
  %32 = load i64, ptr %31, align 8
  %33 = icmp slt i64 %22, %32
  br i1 %33, label %34, label %27
34:
  %35 = phi i64 [ 0, %24 ], [ %29, %27 ]
  %36 = getelementptr i64, ptr %4, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %22, %37
  br i1 %38, label %39, label %56
39:
  %40 = icmp slt i64 %22, 0
  %41 = select i1 %40, i64 %7, i64 0
  %42 = getelementptr i32, ptr %6, i64 %22
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = add i32 %44, 1
  %46 = select i1 %18, i64 %7, i64 0
  %47 = getelementptr i32, ptr %6, i64 %16
  %48 = getelementptr i32, ptr %47, i64 %46
  store i32 %45, ptr %48, align 4
  %49 = load i64, ptr %66, align 8
  br label %50
50:
  %51 = phi i64 [ %49, %39 ], [ %16, %15 ]
  %52 = add nsw i64 %51, 1
  store i64 %52, ptr %66, align 8
  %53 = add nsw i64 %17, -1
  %54 = load i64, ptr %69, align 8
  %55 = icmp slt i64 %52, %54
  br i1 %55, label %15, label %56
56:
  %57 = phi i64 [ %63, %62 ], [ %53, %50 ], [ %17, %34 ]
  %58 = icmp eq i64 %5, %65
  br i1 %58, label %59, label %62
59:
  %60 = phi i64 [ %14, %13 ], [ %57, %56 ]
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %72, label %13
62:
  %63 = phi i64 [ %57, %56 ], [ %14, %13 ]
  %64 = phi i64 [ %65, %56 ], [ 0, %13 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = getelementptr i64, ptr %4, i64 %64
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %2, i64 %64
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = load i64, ptr %69, align 8
  %71 = icmp slt i64 %67, %70
  br i1 %71, label %15, label %56
72:
  ret i64 0
}
define i64 @mark_reaching(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
